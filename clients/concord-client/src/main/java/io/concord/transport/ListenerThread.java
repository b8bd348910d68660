package io.concord.transport;

import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The thread of one listener for telemetry. It keeps the listener's failures from the client. */
final class ListenerThread implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ListenerThread.class.getName());
    private static final int WAITING_MAX = 8_192;

    private final ThreadPoolExecutor thread;
    private final AtomicLong dropped = new AtomicLong();
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();

    ListenerThread(ThreadFactory threads) {
        thread = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(WAITING_MAX),
                threads,
                (task, pool) -> dropped.incrementAndGet());
        thread.prestartCoreThread();
    }

    /** Never waits: drops the task if the queue is full or closed. */
    void execute(Runnable task) {
        thread.execute(task);
    }

    /** Returns the number of tasks that were dropped since the last call. */
    long takeDropped() {
        return dropped.getAndSet(0);
    }

    /** Calls the listener from a task, unless it is removed. */
    // Justification: application code may throw anything.
    @SuppressWarnings("IllegalCatch")
    void call(Runnable listener) {
        try {
            if (!thread.isShutdown()) {
                listener.run();
            }
        } catch (Throwable e) {
            warnOnce("a listener for telemetry failed; its further failures are logged at DEBUG", e);
        }
    }

    void warnOnce(String message, @Nullable Throwable cause) {
        LOG.log(warnings.add(message) ? Level.WARNING : Level.DEBUG, message, cause);
    }

    @Override
    public void close() {
        thread.shutdown();
        thread.getQueue().clear();
    }
}
