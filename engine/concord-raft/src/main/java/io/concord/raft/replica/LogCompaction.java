package io.concord.raft.replica;

import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.SnapshotSink;
import io.concord.raft.storage.SnapshotSource;
import org.jspecify.annotations.Nullable;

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
    private final Host host;

    /** Deleting an open file is quick, because only its last close frees the space. */
    private @Nullable SnapshotSource replaced;

    private long snapshotBytes;
    private long bytesSinceSnapshot;
    private long bytesSinceStep;
    private long nextSpaceCheck;
    private long dispensableIndex;

    LogCompaction(DurableStorage storage, SnapshotInterval interval, SnapshotTransfers transfers, Host host) {
        this.storage = storage;
        this.interval = interval;
        this.transfers = transfers;
        this.host = host;
        restartInterval();
    }

    void applied(int bytes) {
        bytesSinceSnapshot += bytes;
        bytesSinceStep += bytes;
    }

    void restartInterval() {
        closeReplaced();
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
     * Installs a snapshot, and begins to delete the log. The entries since the previous snapshot stay for members that are slightly behind.
     * Of a long interval, only the end stays.
     */
    void install(SnapshotSink finished, long index) {
        replaced = storage.snapshot() == null ? null : storage.openSnapshot();
        long previousIndex = replaced == null ? 0 : replaced.mark().index();
        storage.install(finished);
        snapshotBytes = finished.bytes();
        long tailBytes = Math.max(interval.bytesMin(), snapshotBytes / 8);
        long surplus = interval.shareOfState() == 0 ? 0 : storage.logBytes() - bytesSinceSnapshot - tailBytes;
        dispensableIndex = Math.max(previousIndex, Math.min(index, storage.lastIndexOfOldest(surplus)));
        step();
    }

    /**
     * Deletes one file, or as much as the log has grown since the last step. The entries that a member needs to catch up stay,
     * because it would otherwise need one snapshot after the other.
     */
    void step() {
        long index = Math.min(dispensableIndex, storage.lastIndexOfOldest(1 + bytesSinceStep));
        bytesSinceStep = 0;
        long firstIndex = storage.firstIndex();
        if (index >= firstIndex) {
            long shared = transfers.sharedIndex();
            storage.compactTo(shared < index && mayGrow() ? shared : index);
        }
        if (storage.firstIndex() == firstIndex) {
            closeReplaced();
        }
    }

    /** Gives up the log before the present snapshot. A small log is deleted at once, and the rest of a large one in steps. */
    void makeSpace(long snapshotIndex) {
        dispensableIndex = snapshotIndex;
        storage.compactTo(Math.min(snapshotIndex, storage.lastIndexOfOldest(2 * interval.bytesMin())));
    }

    /** Freeing gigabytes slows each sync, so it follows the deletion of the log, which needs syncs of its own. */
    private void closeReplaced() {
        if (replaced != null) {
            host.inBackground(replaced::close);
            replaced = null;
        }
    }

    private boolean mayGrow() {
        return storage.logBytes() <= CATCH_UP_SNAPSHOTS_MAX * snapshotBytes
                && hasSpaceFor(snapshotBytes + snapshotBytes / 4 + 2 * interval.bytesMin());
    }
}
