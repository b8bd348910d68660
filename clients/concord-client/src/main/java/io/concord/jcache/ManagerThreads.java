package io.concord.jcache;

import io.concord.transport.runtime.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one cache manager: some run the steps of asynchronous operations, some run {@code loadAll}, which may block, and
 * one runs timeouts. All are daemon threads, started on demand and stopped when idle.
 */
record ManagerThreads(Executor steps, Executor loads, Timer timer, Runnable shutdown) implements AutoCloseable {
    private static final int STEP_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());
    private static final int LOAD_THREADS = 4;
    private static final int STEPS_WAITING_MAX = 65_536;
    private static final int LOADS_WAITING_MAX = 1_024;
    private static final long IDLE_SECONDS = 10;

    /** @param loader the application's class loader, which becomes the context class loader; null for the system's */
    static ManagerThreads of(@Nullable ClassLoader loader) {
        var steps = pool("concord-step-", STEP_THREADS, STEPS_WAITING_MAX, loader);
        var loads = pool("concord-load-", LOAD_THREADS, LOADS_WAITING_MAX, loader);
        // Justification of the handler: timeouts after close can be dropped, because closing the connection fails all
        // waiting
        // operations.
        var alarms = new ScheduledThreadPoolExecutor(1, named("concord-alarm-", loader), (task, pool) -> {});
        alarms.setRemoveOnCancelPolicy(true);
        alarms.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        alarms.allowCoreThreadTimeOut(true);
        return new ManagerThreads(steps, loads, timer(alarms), () -> {
            steps.shutdown();
            loads.shutdown();
            alarms.shutdownNow();
        });
    }

    private static Timer timer(ScheduledThreadPoolExecutor alarms) {
        return (nanos, task) -> {
            var scheduled = alarms.schedule(task, nanos, TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        };
    }

    private static ThreadPoolExecutor pool(String name, int threads, int waitingMax, @Nullable ClassLoader loader) {
        var pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waitingMax),
                named(name, loader));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private static ThreadFactory named(String name, @Nullable ClassLoader loader) {
        var number = new AtomicInteger();
        return step -> {
            var thread = new Thread(step, name + number.incrementAndGet());
            thread.setDaemon(true);
            thread.setContextClassLoader(loader);
            return thread;
        };
    }

    /** Lets the submitted steps and loads finish and cancels all timeouts. Does not wait. */
    @Override
    public void close() {
        shutdown.run();
    }
}
