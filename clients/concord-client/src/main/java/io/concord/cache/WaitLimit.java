package io.concord.cache;

import io.concord.cache.store.ResultStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Limits how long reads wait. The operation continues without its caller, and only its own failure can begin an outage. Thread-safe. */
public final class WaitLimit {
    /** The first read of a JVM loads classes and opens connections. It may take this many times the limit. */
    private static final int FIRST_READ_LIMITS = 5;

    private final long nanos;
    private final AtomicInteger overdueLocal = new AtomicInteger();
    private final AtomicInteger overdueShared = new AtomicInteger();
    private volatile BooleanSupplier isAnswerCertain = () -> false;
    private volatile BooleanSupplier isUntroubled = () -> false;
    private volatile boolean isFirst = true;

    private WaitLimit(long millis) {
        this.nanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Returns the limit for the caches of one manager. It lets a call continue within half a second. */
    public static WaitLimit forCluster() {
        return new WaitLimit(450);
    }

    /** Returns a limit that suffices for a commit in the Raft log. A slower change probably waits for another instance. */
    static WaitLimit forOwnChanges() {
        return new WaitLimit(100);
    }

    /** Lets reads wait longer while the store is known to be only slow. */
    public void extendWhile(BooleanSupplier answers) {
        isAnswerCertain = answers;
        isFirst = false;
    }

    /** Lets the first read wait longer while no request has failed. */
    public void extendFirstWhile(BooleanSupplier hasNoFailure) {
        isUntroubled = hasNoFailure;
    }

    /** Returns whether an operation has exceeded the limit, and is still under way. */
    boolean isExceeded(ResultStore store) {
        return overdue(store).get() != 0;
    }

    /** A slow shared value says nothing about the lease. */
    private AtomicInteger overdue(ResultStore store) {
        return store.isLocal() ? overdueLocal : overdueShared;
    }

    /** Ends as the operation does, or with the other result at the limit. */
    <T> CompletionStage<T> apply(ResultStore store, CompletionStage<T> operation, Supplier<T> otherwise) {
        return apply(store, operation, otherwise, isFirst && !store.hasLostLease() ? FIRST_READ_LIMITS : 1);
    }

    private <T> CompletionStage<T> apply(
            ResultStore store, CompletionStage<T> operation, Supplier<T> otherwise, int limits) {
        if (operation.toCompletableFuture().isDone()) {
            if (isFirst) {
                isFirst = false;
            }
            return operation;
        }
        var inTime = new CompletableFuture<Boolean>();
        var cancel = store.after(nanos, () -> inTime.complete(false));
        operation.whenComplete((result, failure) -> {
            cancel.run();
            inTime.complete(true);
        });
        return inTime.thenCompose(hasEnded -> {
            if (hasEnded || isAnswerCertain.getAsBoolean() || (limits > 1 && isUntroubled.getAsBoolean())) {
                return apply(store, operation, otherwise, limits - 1);
            }
            isFirst = false;
            var overdue = overdue(store);
            overdue.incrementAndGet();
            operation.whenComplete((result, failure) -> overdue.decrementAndGet());
            return CompletableFuture.completedFuture(otherwise.get());
        });
    }
}
