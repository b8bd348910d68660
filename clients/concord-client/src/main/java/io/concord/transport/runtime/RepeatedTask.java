package io.concord.transport.runtime;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A task of the client that runs again if it throws an {@link Error}. A lost timer would stop renewals or timeouts for good, although
 * an {@code OutOfMemoryError} often passes. So such a task must tolerate a second run, and a periodic one schedules its next run last.
 */
public final class RepeatedTask implements Runnable {
    private static final System.Logger LOG = System.getLogger(RepeatedTask.class.getName());
    private static final long PAUSE_MILLIS_FIRST = 20;
    private static final long PAUSE_MILLIS_MAX = 2_000;

    /** The repetitions take about a minute. An error that lasts longer probably needs a restart, as a replaced jar does. */
    private static final int FAILURES_MAX = 36;

    private final Runnable task;
    private final Executor threads;
    private volatile boolean isCancelled;
    private int failures;

    /** @param threads runs the repetitions */
    public RepeatedTask(Runnable task, Executor threads) {
        this.task = task;
        this.threads = threads;
    }

    /** Returns an executor that repeats its tasks. */
    public static Executor on(Executor threads) {
        return task -> threads.execute(new RepeatedTask(task, threads));
    }

    /** Prevents all runs that have not begun. */
    public void cancel() {
        isCancelled = true;
    }

    @Override
    public void run() {
        try {
            if (!isCancelled) {
                task.run();
            }
        } catch (Error e) {
            repeatAfter(e);
        }
    }

    private void repeatAfter(Error error) {
        long pause = Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS_FIRST << failures);
        int failed = ++failures;
        if (failed < FAILURES_MAX) {
            CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS, threads)
                    .execute(this);
        }
        if (failed == 1) {
            LOG.log(Level.WARNING, "a task of the Concord client has failed, and will run again", error);
        } else if (failed == FAILURES_MAX) {
            LOG.log(Level.ERROR, "a task of the Concord client keeps failing; restart the application", error);
        }
    }
}
