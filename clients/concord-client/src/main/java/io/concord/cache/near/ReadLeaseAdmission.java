package io.concord.cache.near;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a coherent near cache from answering from memory for entries that change often, because each write must first revoke the copy.
 * After a {@link ReadLease} with few hits, a key must stay unchanged for four times as many reads. Keys with the same hash share their
 * fate. Needs no lock, because a lost update does no harm.
 */
final class ReadLeaseAdmission {
    /** A recall costs about as much as this many reads from the cluster. */
    static final int HITS_MIN = 10;

    private static final int SLOTS = 4_096;
    private static final int LEVEL_MAX = 4;
    private static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final byte[] levels = new byte[SLOTS];
    private volatile long sinceNanos;

    ReadLeaseAdmission(long nowNanos) {
        sinceNanos = nowNanos;
    }

    boolean allows(Copy copy, long nowNanos) {
        if (nowNanos - sinceNanos > MEMORY_NANOS) {
            sinceNanos = nowNanos;
            Arrays.fill(levels, (byte) 0);
        }
        return copy.reads >= (2 << (2 * levels[slot(copy)]));
    }

    void recalled(Copy copy) {
        int level = levels[slot(copy)];
        levels[slot(copy)] = (byte) (copy.hits < HITS_MIN ? Math.min(LEVEL_MAX, level + 1) : Math.max(0, level - 1));
    }

    private static int slot(Copy copy) {
        return copy.fingerprint & (SLOTS - 1);
    }
}
