package io.concord.jcache.result;

import io.concord.jcache.result.ResultStore.Held;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The change of an entry, a tag or a whole cache. In a batch it is always an eviction; a put stores its value afterwards. */
final class Change {
    final ResultState cache;
    final Scope scope;

    /** Completes when the change was sent for the first time, with whether it has found an entry. */
    final CompletableFuture<Boolean> first = new CompletableFuture<>();

    /** Whether the change's own transaction must not use the cache's entry until its end. */
    volatile boolean isPrivate;

    /** Whether the adapter gets a failure of the last batch through {@link #first}. */
    volatile boolean isAwaited;

    volatile boolean isSent;

    /** The value of a put, while no other change of its key has come after the stamp. */
    volatile @Nullable Held value;

    volatile long stamp;

    /** A stamp that includes this change, once it was sent. */
    volatile long stampAfter;

    /** The application's own removal, which the cache's writer and statistics see. Only the first eviction runs it. */
    private @Nullable Supplier<CompletionStage<Boolean>> removal;

    private Change(ResultState cache, Scope scope) {
        this.cache = cache;
        this.scope = scope;
    }

    static Change evicting(ResultState cache, Scope scope, @Nullable Supplier<CompletionStage<Boolean>> removal) {
        var change = new Change(cache, scope);
        change.removal = removal;
        return change;
    }

    /** @param stamp {@link Held#ANY_TIME} if earlier changes of the key do not matter */
    static Change putting(ResultState cache, Scope scope, Held value, long stamp) {
        var change = new Change(cache, scope);
        change.value = value;
        change.stamp = stamp;
        return change;
    }

    /** Completes with whether the application's removal has found an entry. */
    CompletionStage<Boolean> evict() {
        var held = value;
        if (held != null) {
            return stamp == Held.ANY_TIME || !cache.has(Safeguard.PUT_ONLY_UNCHANGED)
                    ? evict(held, Held.ANY_TIME)
                    : cache.store
                            .whenOpen()
                            .thenCompose(open -> evict(held, Math.max(stamp, cache.store.createdStamp())));
        }
        var own = removal;
        removal = null;
        return own != null ? own.get() : cache.store.discard(scope).thenApply(done -> false);
    }

    /** Takes a new stamp for a put after its own set has cleared its cache. An earlier eviction of the batch has checked the key. */
    CompletionStage<Boolean> evictAgain() {
        var held = value;
        return held == null ? Stages.DONE : held.evict(Held.ANY_TIME).thenApply(this::takeStamp);
    }

    private CompletionStage<Boolean> evict(Held held, long since) {
        return held.evict(since).thenApply(this::takeStamp);
    }

    private synchronized boolean takeStamp(long evicted) {
        if (evicted == Held.CHANGED) {
            value = null;
        }
        stamp = Math.max(stamp, evicted);
        return false;
    }

    /** Stores the value of a put. If the cache refuses it, the old one is gone all the same. */
    CompletionStage<?> store() {
        var held = value;
        return held == null
                ? Stages.DONE
                : Stages.of(() -> held.store(stamp).thenApply(stored -> true)).exceptionallyCompose(failure -> {
                    if (PendingWrites.isRetryable(failure)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    cache.notStored(failure);
                    return Stages.DONE;
                });
    }
}
