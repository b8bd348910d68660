package io.concord.server.service;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Requests that each wait for a condition. They hold no thread. Thread-safe. */
public final class Waits {
    private static final int WAITING_MAX = 2_000;

    private final class Waiting implements Executor {
        final BooleanSupplier condition;
        final CompletableFuture<Boolean> ended = new CompletableFuture<>();

        /** The thread that has found the condition, and answers the request itself. */
        private volatile @Nullable Thread answering;

        Waiting(BooleanSupplier condition) {
            this.condition = condition;
        }

        void check(@Nullable Thread thread) {
            if (!ended.isDone() && condition.getAsBoolean()) {
                answering = thread;
                ended.complete(true);
            }
        }

        @Override
        public void execute(Runnable answer) {
            if (Thread.currentThread().equals(answering)) {
                answer.run();
            } else {
                answers.execute(answer);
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
        var one = new Waiting(condition);
        waiting.add(one);
        one.check(null);
        return one.ended
                .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((held, failure) -> waiting.remove(one), one);
    }

    /** Tests all conditions again. */
    public void check() {
        waiting.forEach(one -> one.check(null));
    }

    /** Like {@link #check}, but continues the requests on this thread. That saves a change of threads if none of them can block. */
    public void checkHere() {
        waiting.forEach(one -> one.check(Thread.currentThread()));
    }
}
