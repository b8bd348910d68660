package io.concord.cache.adapter;

import java.util.concurrent.TimeUnit;

/**
 * Remembers the last key that each thread has used, for warnings about its next call. A thread-local would slow down hits, so threads share a few slots without a lock. A collision loses a key,
 * which only delays a warning.
 */
final class LastKeys {
    private static final int SLOTS = 32;

    /** A slot has the key and its time, and fills a line of the processor's cache. */
    private static final int SLOT_LONGS = 8;

    /** A later call more likely belongs to another request. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long[] slots = new long[SLOTS * SLOT_LONGS];

    void note(Object key) {
        slots[slot()] = withThread(key);
    }

    /** Like {@link #note}, and also reads the clock, for {@link #isRecent}. */
    void noteNow(Object key) {
        note(key);
        slots[slot() + 1] = System.nanoTime();
    }

    void forget() {
        if (slots[slot()] != 0) {
            slots[slot()] = 0;
        }
    }

    boolean isLast(Object key) {
        return slots[slot()] == withThread(key);
    }

    boolean isRecent(Object key) {
        return isLast(key) && System.nanoTime() - slots[slot() + 1] < RECENT_NANOS;
    }

    private static long withThread(Object key) {
        return (thread() << Integer.SIZE) | Integer.toUnsignedLong(key.hashCode());
    }

    private static int slot() {
        return (int) (thread() & (SLOTS - 1)) * SLOT_LONGS;
    }

    // Justification: Java 17 lacks threadId.
    @SuppressWarnings("deprecation")
    private static long thread() {
        return Thread.currentThread().getId();
    }
}
