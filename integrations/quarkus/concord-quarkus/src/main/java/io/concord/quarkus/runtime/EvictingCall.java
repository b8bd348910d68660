package io.concord.quarkus.runtime;

import io.concord.cache.adapter.PendingPut;
import io.concord.cache.backend.Stages;
import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.CallContext;
import io.quarkus.cache.Cache;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The evictions of one call. Quarkus evicts only before a method, so a concurrent reader could cache the old data again.
 * Here they belong to the call's JTA transaction, or else act both before and after the method.
 */
final class EvictingCall {
    // Justification: static, because the method can change any cache, and its puts must outlast the second eviction.
    private static final ThreadLocal<@Nullable CacheTransaction> OF_THREAD = new ThreadLocal<>();

    private final CacheTransaction own = new CacheTransaction();
    private final List<CacheTransaction> transactions;

    /** @param isAsync whether the method's work can outlast its transaction */
    EvictingCall(@Nullable CacheTransaction ofDatabase, boolean isAsync) {
        transactions = ofDatabase == null ? List.of(own) : isAsync ? List.of(ofDatabase, own) : List.of(ofDatabase);
    }

    static @Nullable CacheTransaction changesOfThread() {
        return OF_THREAD.get();
    }

    /** @param key empty for all keys */
    CompletableFuture<?> evict(Cache cache, Optional<Object> key) {
        if (!(cache instanceof QuarkusCache concord)) {
            return key.map(cache::invalidate).orElseGet(cache::invalidateAll).subscribeAsCompletionStage();
        }
        return Stages.all(
                        transactions,
                        each -> concord.change(
                                        each,
                                        view -> key.map(Keys::toEngine)
                                                .map(view::evict)
                                                .orElseGet(view::clear))
                                .thenApply(done -> true))
                .toCompletableFuture();
    }

    /** Runs a method, and stores its result unless the key has another change meanwhile. */
    Uni<Object> put(QuarkusCache cache, Object key, Uni<Object> method) {
        // The age of the request's session would refuse each put of a key that a long job has changed.
        var transaction = cache.direct.transaction();
        var put = PendingPut.ofMethod(
                transaction == null ? new CallContext() {} : new CallContext.Fixed(cache.direct, transaction));
        return method.call(result -> new Subscriber()
                .afterWrite(cache.change(
                        transactions.get(0),
                        view -> cache.direct.tolerating(
                                view,
                                put.start(view, Keys.toEngine(key), QuarkusCache.toEngine(result)),
                                RuntimeException.class))));
    }

    /** Runs the part of the method that stays on this thread. */
    <T> T during(Supplier<T> method) {
        var outer = OF_THREAD.get();
        OF_THREAD.set(own);
        try {
            return method.get();
        } finally {
            OF_THREAD.set(outer);
        }
    }

    /** Evicts also after an exception, because the method can have written a part of its data. */
    Uni<Void> end() {
        return new Subscriber().afterWrite(own.end(Outcome.COMMITTED, part -> {}));
    }
}
