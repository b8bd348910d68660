package io.concord.transport.runtime;

import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The daemon threads of one connection. Workers serve its queue and never block. Each subscription and each standing connection
 * has a thread, and there is one timer. Callback threads complete stages and run the code that depends on them. They also send
 * and receive, because the JDK's HTTP client waits for DNS. The tasks of workers, callback threads and the timer are {@link RepeatedTask}s.
 */
public final class ClientThreads implements AutoCloseable {
    public static final String NAME_PREFIX = "concord-client-";

    private static final int WORKERS = 2;
    private static final int CALLBACKS_MAX = 256;
    private static final long EARLY_TASK_MILLIS = 200;
    private static final AtomicInteger CONNECTIONS = new AtomicInteger();

    private final int connection = CONNECTIONS.incrementAndGet();
    private final ThreadFactory watchers = named("watch");
    private final ThreadFactory readers = named("reader");
    private final ThreadFactory listeners = named("listener");
    private final ThreadPoolExecutor workers;
    private final ThreadPoolExecutor callbacks;
    private final ThreadPoolExecutor tokens = new ThreadPoolExecutor(
            0, 1, Pools.IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named("token"));
    private final ScheduledThreadPoolExecutor timer;
    private final AtomicBoolean hasEarlyTask = new AtomicBoolean();

    public ClientThreads() {
        // After close, a task runs on the thread that submits it, and the timer drops its tasks.
        workers = Pools.of(WORKERS, new LinkedBlockingQueue<>(), named("worker"));
        workers.setRejectedExecutionHandler((task, pool) -> task.run());
        callbacks = new ThreadPoolExecutor(
                0,
                CALLBACKS_MAX,
                Pools.IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                named("callback"),
                (task, pool) -> runSurplus(task));
        timer = Pools.timer(named("timer"));
        timer.setRejectedExecutionHandler((task, pool) -> {});
    }

    /** A callback may run code of the application. If that blocked a reader, no answer could end the wait of the other callbacks. */
    private void runSurplus(Runnable callback) {
        if (Thread.currentThread().getName().startsWith(NAME_PREFIX + connection + "-reader-")) {
            named("callback").newThread(callback).start();
        } else {
            callback.run();
        }
    }

    /** Returns these threads with the real clock and real random numbers. */
    public TransportEnvironment environment(Function<Failure, ? extends RuntimeException> exceptions) {
        return new TransportEnvironment(
                System::nanoTime,
                timer(),
                () -> ThreadLocalRandom.current().nextDouble(),
                workers(),
                callbacks(),
                exceptions);
    }

    public Executor workers() {
        return RepeatedTask.on(workers);
    }

    public Executor callbacks() {
        return RepeatedTask.on(callbacks);
    }

    /** Returns the callback threads for the JDK's HTTP client, whose tasks must not run twice. */
    public Executor http() {
        return callbacks;
    }

    /** Returns the thread that waits for the identity provider. */
    public Executor tokens() {
        return tokens;
    }

    public Timer timer() {
        return (nanos, task) -> {
            if (!(timer.getQueue().peek() instanceof Delayed first) || first.getDelay(TimeUnit.NANOSECONDS) > nanos) {
                keepTimerAsleep();
            }
            return Pools.schedule(timer, nanos, task);
        };
    }

    /**
     * Schedules an empty task that comes before the deadlines of requests. The timer's thread wakes whenever a new task is the
     * earliest one, which would otherwise be each request of a single caller.
     */
    private void keepTimerAsleep() {
        if (!hasEarlyTask.get() && hasEarlyTask.compareAndSet(false, true)) {
            Pools.schedule(timer, TimeUnit.MILLISECONDS.toNanos(EARLY_TASK_MILLIS), () -> hasEarlyTask.set(false));
        }
    }

    /** Returns the executor that starts a thread for each subscription. */
    public Executor watchers() {
        return RepeatedTask.on(task -> watchers.newThread(task).start());
    }

    /** Returns the factory for the thread of a {@code StandingConnection}. */
    public ThreadFactory readers() {
        return readers;
    }

    /** Returns the factory for the thread of a listener. */
    public ThreadFactory listeners() {
        return listeners;
    }

    /** Ends the threads when they have no more work. Does not wait for them. */
    @Override
    public void close() {
        timer.shutdownNow();
        tokens.shutdownNow();
        workers.shutdown();
        callbacks.shutdown();
    }

    private ThreadFactory named(String purpose) {
        var number = new AtomicInteger();
        return task -> daemon(NAME_PREFIX + connection + "-" + purpose + "-" + number.incrementAndGet(), task);
    }

    /** Returns a new daemon thread that inherits neither the application's thread-local values nor its class loader. */
    public static Thread daemon(String name, Runnable task) {
        var thread = new Thread(null, task, name, 0, false);
        thread.setDaemon(true);
        // Otherwise the thread would inherit the application's class loader and keep it from being garbage-collected.
        thread.setContextClassLoader(ClientThreads.class.getClassLoader());
        return thread;
    }
}
