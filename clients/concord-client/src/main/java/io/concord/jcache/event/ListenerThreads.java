package io.concord.jcache.event;

import io.concord.core.model.Namespace;
import io.concord.transport.runtime.Pools;
import java.lang.System.Logger.Level;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * One thread for the asynchronous listeners of a cache, and one for the deadlines of the synchronous ones. Each exists only while
 * it is needed.
 */
final class ListenerThreads implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(ListenerThreads.class.getName());
    private static final int COMMITS_MAX = 1024;

    private final Namespace namespace;
    private final ThreadPoolExecutor listeners;
    private final ScheduledThreadPoolExecutor timer;
    private volatile boolean losing;

    ListenerThreads(Namespace namespace) {
        this.namespace = namespace;
        this.listeners = Pools.of(1, new ArrayBlockingQueue<>(COMMITS_MAX), named("concord-listeners-" + namespace));
        this.timer = Pools.timer(named("concord-listener-deadlines-" + namespace));
    }

    ScheduledExecutorService timer() {
        return timer;
    }

    /**
     * Runs commits one after the other, in the order of the calls. Drops a commit, and logs a warning, if too many are waiting.
     */
    void run(long revision, Runnable commit) {
        try {
            listeners.execute(commit);
            losing = false;
        } catch (RejectedExecutionException e) {
            if (!losing && !listeners.isShutdown()) {
                LOGGER.log(
                        Level.WARNING,
                        "asynchronous listeners of the cache " + namespace + " are " + COMMITS_MAX
                                + " commits behind; they are not notified of revision " + revision
                                + " and maybe of later ones");
            }
            losing = true;
        }
    }

    /** Does not wait for a listener that is running. */
    @Override
    public void close() {
        listeners.shutdownNow();
        timer.shutdownNow();
    }

    private static ThreadFactory named(String name) {
        return task -> {
            var thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }
}
