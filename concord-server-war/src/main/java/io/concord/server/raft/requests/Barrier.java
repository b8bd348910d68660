package io.concord.server.raft.requests;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * A read barrier that many reads share. Callers that arrive during a round share the next one, so that any number of reads costs
 * at most one round of messages at a time. A caller never joins a round that began before it arrived: that round might miss a
 * write that was acknowledged in between.
 */
public final class Barrier {
    private final Supplier<CompletableFuture<Long>> round;
    private final Executor executor;
    private List<CompletableFuture<Long>> waiting = new ArrayList<>();
    private boolean underWay;

    /**
     * @param round starts a round, which completes with a log index that covers every write acknowledged before the round began
     * @param executor starts the next round
     */
    public Barrier(Supplier<CompletableFuture<Long>> round, Executor executor) {
        this.round = round;
        this.executor = executor;
    }

    /** Returns the index that a node must have applied to see every write acknowledged before this call. */
    CompletableFuture<Long> join() {
        var joined = new CompletableFuture<Long>();
        synchronized (this) {
            waiting.add(joined);
            if (underWay) {
                return joined;
            }
            underWay = true;
        }
        begin();
        return joined;
    }

    /** Removes a caller that gives up. Otherwise callers would pile up during a round that does not end for lack of a leader. */
    synchronized void leave(CompletableFuture<Long> joined) {
        waiting.removeIf(other -> other == joined);
    }

    private void begin() {
        List<CompletableFuture<Long>> sharing;
        synchronized (this) {
            if (!goesOn()) {
                return;
            }
            sharing = waiting;
            waiting = new ArrayList<>();
        }
        running().whenComplete((index, failure) -> {
            sharing.forEach(joined -> {
                if (failure == null) {
                    joined.complete(index);
                } else {
                    joined.completeExceptionally(failure);
                }
            });
            if (goesOn()) {
                // Not a direct call: rounds that end at once would pile up on the stack.
                executor.execute(this::begin);
            }
        });
    }

    /** Returns whether callers wait for another round. If none does, the next caller starts one. */
    private synchronized boolean goesOn() {
        underWay = !waiting.isEmpty();
        return underWay;
    }

    /** Starts a round. If it cannot start, it counts as failed and the barrier goes on. */
    private CompletableFuture<Long> running() {
        try {
            return round.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
