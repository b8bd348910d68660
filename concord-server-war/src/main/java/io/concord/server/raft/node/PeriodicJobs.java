package io.concord.server.raft.node;

import java.lang.System.Logger.Level;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs small jobs periodically. A job that throws is logged and runs again. */
final class PeriodicJobs {
    private static final System.Logger LOG = System.getLogger(PeriodicJobs.class.getName());

    private final ScheduledExecutorService scheduler;

    PeriodicJobs(ScheduledExecutorService scheduler) {
        this.scheduler = scheduler;
    }

    void every(long millis, String name, Runnable job) {
        scheduler.scheduleWithFixedDelay(() -> run(name, job), millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Runs a periodic job one more time, ahead of its turn. */
    void now(String name, Runnable job) {
        try {
            scheduler.execute(() -> run(name, job));
        } catch (RejectedExecutionException e) {
            // The node is stopping.
        }
    }

    private static void run(String name, Runnable job) {
        try {
            job.run();
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "job '" + name + "' failed and will be tried again", e);
        }
    }

    void stop() {
        scheduler.shutdownNow();
    }
}
