package io.concord.transport.http;

import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The executor of a JDK HTTP client, which can also shut the client down. Java 21 has {@code shutdownNow}. In older versions, an
 * unused client keeps its connections and its selector thread until it is garbage-collected, which may take hours. An interrupt
 * ends that thread and closes all connections. This class knows the thread because it submits tasks here.
 */
public final class HttpClientExecutor implements Executor {
    private static final System.Logger LOG = System.getLogger(HttpClientExecutor.class.getName());
    private static final long END_MILLIS_MAX = 2_000;
    private static final @Nullable Method SHUTDOWN_NOW = shutdownNow();

    private final Executor threads;
    private final ThreadGroup group = Thread.currentThread().getThreadGroup();
    private volatile @Nullable Thread selector;

    public HttpClientExecutor(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        if (selector == null && isSelector(Thread.currentThread())) {
            selector = Thread.currentThread();
        }
        threads.execute(task);
    }

    /** Returns whether the selector thread has ended, as it does after an error. Its client then serves no more requests. */
    public boolean hasLostSelector() {
        var thread = selector;
        return thread != null && !thread.isAlive();
    }

    /** Closes the connections of the client that uses this executor and ends its selector thread. Does not wait. */
    public void of(HttpClient client) {
        var thread = selector;
        if (SHUTDOWN_NOW != null) {
            try {
                SHUTDOWN_NOW.invoke(client);
            } catch (ReflectiveOperationException e) {
                LOG.log(
                        Level.WARNING,
                        "the HTTP client could not be shut down; its connections stay open for a while",
                        e);
            }
        } else if (thread != null) {
            thread.interrupt();
        } else {
            byName(client).forEach(Thread::interrupt);
        }
    }

    /** Like {@link #of}, but waits until the selector thread has closed its files, at most two seconds. */
    public void awaitEndOf(HttpClient client) {
        var known = selector;
        var ending = known == null ? byName(client) : List.of(known);
        of(client);
        try {
            for (var thread : ending) {
                thread.join(END_MILLIS_MAX);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Finds the thread of a client that was never used. Its name has the number that the client's text ends with. */
    private List<Thread> byName(HttpClient client) {
        var name = client.toString().replaceFirst(".*\\((\\d+)\\)$", "HttpClient-$1-SelectorManager");
        var all = new Thread[2 * group.activeCount() + 1];
        return Arrays.stream(all, 0, group.enumerate(all))
                .filter(thread -> thread.getName().equals(name))
                .toList();
    }

    private static boolean isSelector(Thread thread) {
        return thread.getName().startsWith("HttpClient-") && thread.getName().endsWith("-SelectorManager");
    }

    private static @Nullable Method shutdownNow() {
        try {
            return HttpClient.class.getMethod("shutdownNow");
        } catch (NoSuchMethodException e) {
            return null;
        }
    }
}
