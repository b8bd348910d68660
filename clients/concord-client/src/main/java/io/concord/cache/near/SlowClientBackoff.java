package io.concord.cache.near;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long a client that may have delayed writers must not answer from memory. The pause applies to coherent near caches and
 * to local values. Not thread-safe.
 */
public final class SlowClientBackoff {
    private static final long PAUSE_NANOS_FIRST = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private long pauseNanos;
    private long pauseEndNanos;
    private long slowNanos;

    public SlowClientBackoff(long nowNanos) {
        pauseEndNanos = nowNanos - MEMORY_NANOS;
        slowNanos = pauseEndNanos;
    }

    /** Notes the longest time that a confirmation can have taken. One slow confirmation is not late: an election has the same effect. */
    public boolean isLate(long tookNanos, long nowNanos) {
        if (tookNanos < SLOW_NANOS) {
            return false;
        }
        boolean again = nowNanos - slowNanos < MEMORY_NANOS;
        slowNanos = nowNanos;
        return again;
    }

    /** Returns the end of a pause that begins now. It is twice as long as a recent one. */
    public long pause(long nowNanos) {
        pauseNanos =
                nowNanos - pauseEndNanos < MEMORY_NANOS ? Math.min(2 * pauseNanos, PAUSE_NANOS_MAX) : PAUSE_NANOS_FIRST;
        pauseEndNanos = nowNanos + pauseNanos;
        return pauseEndNanos;
    }
}
