package io.concord.server.service;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Requests that each wait for a condition. They hold no thread. Thread-safe. */
public final class Waits {
    private static final int WAITING_MAX = 2_000;

    private record Waiting(BooleanSupplier condition, CompletableFuture<Boolean> ended) {
        void check() {
            if (!ended.isDone() && condition.getAsBoolean()) {
                ended.complete(true);
            }
        }
    }

    private final Set<Waiting> waiting = ConcurrentHashMap.newKeySet();
    private final Executor answers;

    public Waits(ReplicatedLog log, Executor answers) {
        this.answers = answers;
        log.onStopped(() -> waiting.forEach(one -> one.ended.complete(false)));
    }

    /** Refuses a request if too many wait. */
    public void requireRoom(String awaited) {
        if (waiting.size() >= WAITING_MAX) {
            throw UnavailableException.overloaded("this node has " + WAITING_MAX + " requests that wait for " + awaited
                    + ", its fixed limit; ask another one");
        }
    }

    /** Completes with true when the condition holds, or with false after the time, at the node's stop, or if too many wait. */
    public CompletionStage<Boolean> until(BooleanSupplier condition, long millis) {
        boolean holds = condition.getAsBoolean();
        if (holds || waiting.size() >= WAITING_MAX) {
            return CompletableFuture.completedFuture(holds);
        }
        var one = new Waiting(condition, new CompletableFuture<>());
        waiting.add(one);
        one.check();
        return one.ended
                .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((held, failure) -> waiting.remove(one), answers);
    }

    /** Tests all conditions again. */
    public void check() {
        waiting.forEach(Waiting::check);
    }
}
