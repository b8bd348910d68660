package io.concord.server.http.admission;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures how long requests wait for a thread of a container that has just started. The first requests load classes on all of its
 * threads, and the application cannot see the others. So this class sends probes through the same queue. Thread-safe.
 */
public final class StartQueue {
    /** The attribute of the servlet context that has the instance. The embedded server has none. */
    public static final String ATTRIBUTE = "io.concord.start-queue";

    static final Duration INTERVAL = Duration.ofMillis(200);

    /** Shorter waits fit into the two seconds after a timeout. */
    private static final Duration IGNORED = Duration.ofSeconds(1);

    /**
     * A request passes the queue more than once, so it can reach the application after a later probe. So a wait counts for this many
     * further probes. A fixed time would be too short on a busy machine.
     */
    private static final int REMEMBERED_PROBES = 10;

    /** The probes end when this many in a row have not waited. */
    private static final int WARM_PROBES = 50;

    private final LongSupplier nanoTime;
    private volatile boolean probing;
    private long queuedNanos;
    private int calmProbes;
    private long longestNanos;

    public StartQueue(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    public void watch(Executor requestThreads) {
        begin(CompletableFuture.delayedExecutor(INTERVAL.toMillis(), TimeUnit.MILLISECONDS, requestThreads));
    }

    /** @param delayed puts a task into the queue after {@link #INTERVAL} */
    synchronized void begin(Executor delayed) {
        queuedNanos = nanoTime.getAsLong();
        probe(delayed);
    }

    /** Returns how long a request that reaches the application now may have waited; 0 if that is short. */
    public long waitNanos() {
        if (!probing) {
            return 0;
        }
        synchronized (this) {
            return Math.max(longestNanos, waitOfProbe(nanoTime.getAsLong()));
        }
    }

    private synchronized void probe(Executor delayed) {
        var now = nanoTime.getAsLong();
        if (waitOfProbe(now) > 0) {
            longestNanos = Math.max(longestNanos, waitOfProbe(now));
            calmProbes = 0;
        } else if (++calmProbes > REMEMBERED_PROBES) {
            longestNanos = 0;
        }
        probing = calmProbes <= WARM_PROBES;
        if (probing) {
            queuedNanos = now + INTERVAL.toNanos();
            delayed.execute(() -> probe(delayed));
        }
    }

    private long waitOfProbe(long now) {
        return now - queuedNanos > IGNORED.toNanos() ? now - queuedNanos : 0;
    }
}
