package io.concord.cache.backend;

import io.concord.jcache.api.ConcordCacheException;
import io.concord.jcache.api.IndeterminateException;
import io.concord.jcache.api.UnavailableException;
import io.concord.spi.Failures;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The thread of one synchronous call, which executes the steps of the call while it waits for the result. Steps that follow an
 * interrupt or the result run on another executor. After an interrupt, nothing is changed any more.
 *
 * <p>An interrupted call returns at once. It is indeterminate if a change was submitted, otherwise unavailable.
 */
public final class CallerThread implements Caller {
    private static final Runnable WAKE_UP = new Runnable() {
        @Override
        public void run() {}
    };

    private final LinkedBlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
    private final Executor afterwards;
    private boolean gone;
    private boolean interrupted;
    private boolean changing;

    public CallerThread(Executor afterwards) {
        this.afterwards = afterwards;
    }

    /** Returns the caller of an operation that counts as a change from the beginning. */
    public static CallerThread ofChange(Executor afterwards) {
        var caller = new CallerThread(afterwards);
        caller.changing = true;
        return caller;
    }

    @Override
    public Executor asWaiter() {
        return this;
    }

    @Override
    public boolean isWaiting() {
        synchronized (steps) {
            return !interrupted;
        }
    }

    @Override
    public boolean allowsChange() {
        synchronized (steps) {
            changing |= !interrupted;
            return !interrupted;
        }
    }

    @Override
    public void execute(Runnable step) {
        synchronized (steps) {
            if (!gone) {
                steps.add(step);
                return;
            }
        }
        afterwards.execute(step);
    }

    /**
     * Waits for the result. The deadline of the connection bounds the wait.
     *
     * @throws RuntimeException that the operation failed with
     * @throws UnavailableException if the thread is interrupted before a change was submitted; none will be. The thread's
     *     interrupt flag stays set
     * @throws IndeterminateException if the thread is interrupted after that
     */
    public <R> R await(CompletionStage<R> operation) {
        var result = operation.toCompletableFuture();
        result.whenComplete((value, failure) -> wakeUp());
        try {
            while (!result.isDone()) {
                steps.take().run();
            }
            return resultOf(result);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interruption(e);
        } finally {
            leave();
        }
    }

    private ConcordCacheException interruption(InterruptedException cause) {
        synchronized (steps) {
            interrupted = true;
            return changing
                    ? new IndeterminateException(
                            "the thread was interrupted while it waited for the cluster; the outcome of a write is unknown",
                            cause)
                    : new UnavailableException(
                            "the thread was interrupted while it waited for the cluster; nothing was changed", cause);
        }
    }

    private void wakeUp() {
        synchronized (steps) {
            steps.add(WAKE_UP);
        }
    }

    private void leave() {
        synchronized (steps) {
            gone = true;
        }
        for (var step = steps.poll(); step != null; step = steps.poll()) {
            if (step != WAKE_UP) {
                afterwards.execute(step);
            }
        }
    }

    private static <R> R resultOf(Future<R> done) throws InterruptedException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw Failures.unchecked(e.getCause() == null ? e : e.getCause());
        }
    }
}
