package io.concord.raft.replica;

import java.util.function.LongSupplier;

/**
 * The size of the entries that a member applies between two snapshots. In proportion to the state, a write costs the same in a
 * store of any size (Raft thesis §5.1.2).
 *
 * @param shareOfState 0 for an interval that is always {@code bytesMin}
 * @param stateBytes estimates the present state, which deletions can make much smaller than its last snapshot
 */
public record SnapshotInterval(long bytesMin, double shareOfState, LongSupplier stateBytes) {
    public static SnapshotInterval fixed(long bytes) {
        return new SnapshotInterval(bytes, 0, () -> 0);
    }

    /** Returns the interval after a snapshot of this size. */
    public long bytesAfter(long snapshotBytes) {
        return Math.max(bytesMin, (long) (shareOfState * Math.min(snapshotBytes, stateBytes.getAsLong())));
    }
}
