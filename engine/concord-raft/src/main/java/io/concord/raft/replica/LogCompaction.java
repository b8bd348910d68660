package io.concord.raft.replica;

import io.concord.raft.storage.DurableStorage;

/**
 * Decides when the log is long enough for a snapshot, and then deletes the entries that the snapshot has. It deletes in small steps,
 * because the replica's thread would need seconds for gigabytes.
 */
final class LogCompaction {
    /** Number of times that the free space is checked during the shortest interval. */
    private static final int SPACE_CHECKS = 8;

    /** The log grows to the size of so many snapshots for a member that catches up. After that, a new snapshot is quicker. */
    private static final int CATCH_UP_SNAPSHOTS_MAX = 3;

    private final DurableStorage storage;
    private final SnapshotInterval interval;
    private final SnapshotTransfers transfers;
    private long snapshotBytes;
    private long bytesSinceSnapshot;
    private long bytesSinceStep;
    private long nextSpaceCheck;
    private long dispensableIndex;

    LogCompaction(DurableStorage storage, SnapshotInterval interval, SnapshotTransfers transfers) {
        this.storage = storage;
        this.interval = interval;
        this.transfers = transfers;
        restartInterval();
    }

    void applied(int bytes) {
        bytesSinceSnapshot += bytes;
        bytesSinceStep += bytes;
    }

    void restartInterval() {
        bytesSinceSnapshot = 0;
        nextSpaceCheck = interval.bytesMin() / SPACE_CHECKS;
    }

    /** Returns whether the interval is over, or a later snapshot might not fit on the disk. */
    boolean needsSnapshot() {
        if (bytesSinceSnapshot >= interval.bytesAfter(snapshotBytes)) {
            return true;
        }
        if (bytesSinceSnapshot < nextSpaceCheck) {
            return false;
        }
        nextSpaceCheck = bytesSinceSnapshot + interval.bytesMin() / SPACE_CHECKS;
        return !hasSpaceFor(spaceNeeded());
    }

    /** Returns the space for the next snapshot, and for the entries that arrive while it is written. */
    private long spaceNeeded() {
        long bytesLeft = interval.bytesMin() - bytesSinceSnapshot;
        // Each entry since the last snapshot may have made the state larger.
        long growth = bytesLeft > 0 ? bytesLeft : bytesSinceSnapshot + snapshotBytes / 4;
        return snapshotBytes + growth + interval.bytesMin();
    }

    private boolean hasSpaceFor(long bytes) {
        return storage.freeBytes() >= bytes - storage.replacedSnapshotBytes();
    }

    /** Takes the size of a snapshot that the member has loaded. */
    void loaded(long bytes) {
        snapshotBytes = bytes;
        restartInterval();
    }

    /**
     * Begins to delete the log for a new snapshot. The entries since the previous snapshot stay for members that are slightly behind.
     * Of a long interval, only the end stays.
     */
    void created(long previousIndex, long index, long bytes) {
        long tailBytes = Math.max(interval.bytesMin(), bytes / 8);
        long surplus = interval.shareOfState() == 0 ? 0 : storage.logBytes() - bytesSinceSnapshot - tailBytes;
        dispensableIndex = Math.max(previousIndex, Math.min(index, storage.lastIndexOfOldest(surplus)));
        snapshotBytes = bytes;
        step();
    }

    /**
     * Deletes one file, or as much as the log has grown since the last step. The entries that a member needs to catch up stay,
     * because it would otherwise need one snapshot after the other.
     */
    void step() {
        long index = Math.min(dispensableIndex, storage.lastIndexOfOldest(1 + bytesSinceStep));
        bytesSinceStep = 0;
        if (index >= storage.firstIndex()) {
            long shared = transfers.sharedIndex();
            storage.compactTo(shared < index && mayGrow() ? shared : index);
        }
    }

    private boolean mayGrow() {
        return storage.logBytes() <= CATCH_UP_SNAPSHOTS_MAX * snapshotBytes
                && hasSpaceFor(snapshotBytes + interval.bytesMin());
    }
}
