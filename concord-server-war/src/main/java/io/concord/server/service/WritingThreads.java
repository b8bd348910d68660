package io.concord.server.service;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A pool of threads that write to connections. A few threads are enough while the clients read. A client that does not read holds
 * a thread until the server's write timeout; the pool then grows, so that other clients do not wait.
 *
 * <p>Open Liberty 26.0.0.5 has no non-blocking output: with a {@code WriteListener}, {@code isReady} is always true and each
 * write still blocks.
 */
public final class WritingThreads implements Executor {
    /** Nanoseconds after which a running task counts as held by a client that does not read. */
    public static final long HELD_NANOS = 100_000_000;

    private static final System.Logger LOG = System.getLogger(WritingThreads.class.getName());
    private static final int IDLE_SECONDS = 10;

    private final int threads;
    private final int threadsMax;
    private final LongSupplier nanoTime;
    private final ThreadPoolExecutor pool;
    private final Map<Thread, Long> busySince = new ConcurrentHashMap<>();

    /** @param heldMax the largest number of threads that the pool adds for held ones */
    public WritingThreads(String name, int threads, int heldMax, LongSupplier nanoTime) {
        this(threads, heldMax, nanoTime, new NamedThreads(name));
    }

    WritingThreads(int threads, int heldMax, LongSupplier nanoTime, ThreadFactory factory) {
        this.threads = threads;
        this.threadsMax = threads + heldMax;
        this.nanoTime = nanoTime;
        // Justification: the queue has no limit. The users of this pool limit what waits, because only they can tell a
        // client
        // that it is refused.
        this.pool = new ThreadPoolExecutor(
                threads, threadsMax, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
        pool.allowCoreThreadTimeOut(true);
    }

    /** Runs the task; on the calling thread if the pool is closed, so that requests in progress still finish. */
    @Override
    public void execute(Runnable task) {
        Runnable noted = () -> run(task);
        try {
            pool.execute(noted);
        } catch (RejectedExecutionException e) {
            task.run();
        } catch (OutOfMemoryError noThread) {
            // The system has no thread left. An existing thread takes the task, or one that makeUpForHeld starts.
            pool.getQueue().add(noted);
        }
    }

    private void run(Runnable task) {
        var thread = Thread.currentThread();
        busySince.put(thread, nanoTime.getAsLong());
        try {
            task.run();
        } finally {
            busySince.remove(thread);
        }
    }

    /** Adds two threads for each held one, because more may be held soon. Must be called ten times a second. */
    public void replaceHeldThreads() {
        var now = nanoTime.getAsLong();
        var held = (int) busySince.values().stream()
                .filter(since -> now - since > HELD_NANOS)
                .count();
        var wanted = Math.min(threadsMax, threads + 2 * held);
        try {
            if (pool.getCorePoolSize() != wanted) {
                pool.setCorePoolSize(wanted);
            }
            if (!pool.getQueue().isEmpty()) {
                // The pool may have no thread at all, if the system had none left.
                pool.prestartCoreThread();
            }
        } catch (OutOfMemoryError noThread) {
            LOG.log(Level.WARNING, "cannot start another thread to write answers: {0}", noThread);
        }
    }

    /** Stops the pool after the waiting tasks have run. Does not wait for them. */
    public void close() {
        pool.shutdown();
    }

    /** Stops the pool after the waiting tasks have run, but waits for them no longer than this. */
    public void close(long millis) {
        NamedThreads.stop(pool, millis);
    }
}
