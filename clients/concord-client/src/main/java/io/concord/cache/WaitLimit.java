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
    private final long nanos;
    private final AtomicInteger overdue = new AtomicInteger();
    private volatile BooleanSupplier isAnswerCertain = () -> false;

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
    }

    /** Returns whether an operation has exceeded the limit, and is still under way. */
    boolean isExceeded() {
        return overdue.get() != 0;
    }

    /** Ends as the operation does, or with the other result at the limit. */
    <T> CompletionStage<T> apply(ResultStore timer, CompletionStage<T> operation, Supplier<T> otherwise) {
        if (operation.toCompletableFuture().isDone()) {
            return operation;
        }
        var inTime = new CompletableFuture<Boolean>();
        var cancel = timer.after(nanos, () -> inTime.complete(false));
        operation.whenComplete((result, failure) -> {
            cancel.run();
            inTime.complete(true);
        });
        return inTime.thenCompose(hasEnded -> {
            if (hasEnded || isAnswerCertain.getAsBoolean()) {
                return apply(timer, operation, otherwise);
            }
            overdue.incrementAndGet();
            operation.whenComplete((result, failure) -> overdue.decrementAndGet());
            return CompletableFuture.completedFuture(otherwise.get());
        });
    }
}
