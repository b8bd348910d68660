package io.concord.server.raft.member;

import java.util.Comparator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The callers that wait until this node has applied an index of the log. Their futures complete on an executor, not on the thread
 * that applies.
 */
final class AppliedIndices {
    /** @param ticket distinguishes callers that wait for the same index */
    private record Waiter(long index, long ticket) {
        private static final Comparator<Waiter> ORDER =
                Comparator.comparingLong(Waiter::index).thenComparingLong(Waiter::ticket);
    }

    private final ConcurrentSkipListMap<Waiter, CompletableFuture<Void>> waiting =
            new ConcurrentSkipListMap<>(Waiter.ORDER);

    private final AtomicLong tickets = new AtomicLong();
    private final Executor executor;
    private volatile long applied;

    AppliedIndices(Executor executor) {
        this.executor = executor;
    }

    /** Returns a future that completes once {@code index} is applied. It has no timeout: a caller that gives up cancels it. */
    CompletableFuture<Void> await(long index) {
        if (applied >= index) {
            return CompletableFuture.completedFuture(null);
        }
        var waiter = new Waiter(index, tickets.incrementAndGet());
        var future = new CompletableFuture<Void>();
        waiting.put(waiter, future);
        future.whenComplete((done, failure) -> waiting.remove(waiter));
        if (applied >= index) {
            // The index was applied while the future was being registered, so advance may have missed it.
            release(applied);
        }
        return future;
    }

    /** Records that this node has applied all entries up to {@code index}. Called by the thread that applies. */
    void advance(long index) {
        applied = index;
        if (!waiting.isEmpty()) {
            release(index);
        }
    }

    int waiting() {
        return waiting.size();
    }

    private void release(long index) {
        for (var waiter : waiting.headMap(new Waiter(index, Long.MAX_VALUE)).keySet()) {
            // Only the call that removes a waiter completes its future, so each future goes to the executor once.
            var due = waiting.remove(waiter);
            if (due != null) {
                executor.execute(() -> due.complete(null));
            }
        }
    }
}
