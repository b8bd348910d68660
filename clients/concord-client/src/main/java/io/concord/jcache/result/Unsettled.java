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
final class Unsettled {
    /** More remembered evictions than this become one clear. */
    static final int OWED_MAX = 1_000;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ResultStore store;
    private final Resends resends;
    private final Map<Scope, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();

    /** Each value identifies one failure, so that an eviction settles only the failures before it. */
    private final Map<Scope, Object> owed = new LinkedHashMap<>();

    private volatile boolean owes;
    private boolean retrying;

    /** A remembered eviction. */
    record Debt(ResultStore store, Scope scope, Object failure) {
        /** Fails only if a later attempt may succeed. */
        CompletionStage<?> send() {
            return Attempt.of(() -> store.discard(scope)).handle((done, again) -> {
                if (again != null && mayPass(again)) {
                    throw new CompletionException(Attempt.cause(again));
                }
                return true;
            });
        }
    }

    Unsettled(ResultStore store, Resends resends) {
        this.store = store;
        this.resends = resends;
    }

    boolean isEmpty() {
        return underWay.isEmpty() && !owes;
    }

    boolean isSettled(Scope entry) {
        return !underWay.containsKey(entry) && !underWay.containsKey(Scope.ALL) && !owes;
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
        return CompletableFuture.allOf(
                        underWay.getOrDefault(entry, Attempt.DONE), underWay.getOrDefault(Scope.ALL, Attempt.DONE))
                .thenCompose(ended -> paid());
    }

    /** Completes when the writes that have begun so far have ended, with or without success. */
    CompletionStage<?> writesEnded() {
        return CompletableFuture.allOf(underWay.values().toArray(CompletableFuture<?>[]::new));
    }

    void owe(Scope scope) {
        resends.owe(this, scope);
    }

    /** Only for {@link Resends}, which takes its own lock first. */
    synchronized void remember(Scope scope) {
        var covered = owed.size() >= OWED_MAX || owed.containsKey(Scope.ALL);
        if (covered) {
            // A clear does not replace the eviction of a tag, which concerns other caches, too.
            owed.keySet().removeIf(Scope.One.class::isInstance);
            owed.put(Scope.ALL, new Object());
        }
        if (!covered || (scope instanceof Scope.Tagged && owed.size() < OWED_MAX)) {
            owed.put(scope, new Object());
        }
        owes = true;
        if (!retrying) {
            retryLater();
        }
    }

    private synchronized void retryLater() {
        retrying = owes;
        if (retrying) {
            store.after(RETRY_NANOS, () -> resends.send().whenComplete((sent, failure) -> retryLater()));
        }
    }

    /** Sends the remembered evictions. Fails if the cluster does not confirm them. */
    CompletionStage<Boolean> paid() {
        return owes ? resends.send().thenCompose(sent -> paid()) : Attempt.DONE;
    }

    synchronized List<Debt> debts() {
        return owed.entrySet().stream()
                .map(debt -> new Debt(store, debt.getKey(), debt.getValue()))
                .toList();
    }

    synchronized void forgetDebts() {
        owed.clear();
        owes = false;
    }

    /** Returns whether a later eviction may succeed, as after an outage or with a renewed token. */
    static boolean mayPass(Throwable failure) {
        return Attempt.isOutage(failure)
                || (Attempt.cause(failure) instanceof RefusedException refused
                        && Set.of(ErrorCode.UNAUTHORIZED.code(), ErrorCode.TOKEN_REVOKED.code())
                                .contains(refused.code()));
    }
}
