package io.concord.jcache.result;

import io.concord.core.protocol.ErrorCode;
import io.concord.jcache.api.RefusedException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The writes of one cache that the cluster has not confirmed: those under way, and the evictions that failed changes have left
 * behind. These are resent until the cluster confirms them. Thread-safe.
 */
final class PendingWrites {
    /** More remembered evictions than this become one clear. */
    static final int FAILED_MAX = 1_000;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ResultStore store;
    private final EvictionRetries evictionRetries;
    private final Map<Scope, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();

    /** Each value identifies one failure, so that an eviction settles only the failures before it. */
    private final Map<Scope, Object> failed = new LinkedHashMap<>();

    private volatile boolean hasFailed;
    private boolean retrying;

    /** A remembered eviction. */
    record FailedEviction(ResultStore store, Scope scope, Object failure) {
        /** Fails only if a later attempt may succeed. */
        CompletionStage<?> send() {
            return Stages.of(() -> store.discard(scope)).handle((done, again) -> {
                if (again != null && isRetryable(again)) {
                    throw new CompletionException(Stages.cause(again));
                }
                return true;
            });
        }
    }

    PendingWrites(ResultStore store, EvictionRetries evictionRetries) {
        this.store = store;
        this.evictionRetries = evictionRetries;
    }

    boolean isEmpty() {
        return underWay.isEmpty() && !hasFailed;
    }

    boolean isSettled(Scope entry) {
        return !underWay.containsKey(entry) && !underWay.containsKey(Scope.ALL) && !hasFailed;
    }

    /** Tracks a write until it ends. The returned stage completes after that, so its caller finds the write settled. */
    <T> CompletionStage<T> track(Scope scope, CompletionStage<T> write) {
        if (write.toCompletableFuture().isDone()) {
            return write;
        }
        var ended = new CompletableFuture<Boolean>();
        var all = underWay.merge(scope, ended, CompletableFuture::allOf);
        all.thenRun(() -> underWay.remove(scope, all));
        return write.whenComplete((done, failure) -> ended.complete(true));
    }

    /** Completes when a read of the entry can no longer return a value that this instance has changed. */
    CompletionStage<?> beforeRead(Scope entry) {
        return writesEnded(entry).thenCompose(ended -> resendEvictions());
    }

    /** Like {@link #writesEnded()}, for the writes that concern a scope. */
    CompletionStage<?> writesEnded(Scope scope) {
        return scope instanceof Scope.One
                ? CompletableFuture.allOf(
                        underWay.getOrDefault(scope, Stages.DONE), underWay.getOrDefault(Scope.ALL, Stages.DONE))
                : writesEnded();
    }

    /** Completes when the writes that have begun so far have ended, with or without success. */
    CompletionStage<?> writesEnded() {
        return CompletableFuture.allOf(underWay.values().toArray(CompletableFuture<?>[]::new));
    }

    void addFailedEviction(Scope scope) {
        evictionRetries.addFailedEviction(this, scope);
    }

    /** Only for {@link EvictionRetries}, which takes its own lock first. */
    synchronized void remember(Scope scope) {
        var covered = (failed.size() >= FAILED_MAX && !failed.containsKey(scope)) || failed.containsKey(Scope.ALL);
        if (covered) {
            // A clear does not replace the eviction of a tag, which concerns other caches, too.
            failed.keySet().removeIf(Scope.One.class::isInstance);
            failed.put(Scope.ALL, new Object());
        }
        if (!covered || (scope instanceof Scope.Tagged && failed.size() < FAILED_MAX)) {
            failed.put(scope, new Object());
        }
        hasFailed = true;
        if (!retrying) {
            retryLater();
        }
    }

    private synchronized void retryLater() {
        retrying = hasFailed;
        if (retrying) {
            store.after(RETRY_NANOS, () -> evictionRetries.send().whenComplete((sent, failure) -> retryLater()));
        }
    }

    /** Sends the remembered evictions. Fails if the cluster does not confirm them. */
    CompletionStage<Boolean> resendEvictions() {
        return hasFailed ? evictionRetries.send().thenCompose(sent -> resendEvictions()) : Stages.DONE;
    }

    synchronized List<FailedEviction> failedEvictions() {
        return failed.entrySet().stream()
                .map(eviction -> new FailedEviction(store, eviction.getKey(), eviction.getValue()))
                .toList();
    }

    synchronized void forgetFailedEvictions() {
        failed.clear();
        hasFailed = false;
    }

    /** Returns whether a later eviction may succeed, as after an outage or with a renewed token. */
    static boolean isRetryable(Throwable failure) {
        return Stages.isOutage(failure)
                || (Stages.cause(failure) instanceof RefusedException refused
                        && Set.of(ErrorCode.UNAUTHORIZED.code(), ErrorCode.TOKEN_REVOKED.code())
                                .contains(refused.code()));
    }
}
