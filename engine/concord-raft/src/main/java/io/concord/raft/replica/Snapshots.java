package io.concord.raft.replica;

import io.concord.raft.consensus.SnapshotMark;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.SnapshotSink;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The snapshots that this member makes of its own state: frozen at no cost, written by another thread, and installed once they
 * are on disk. The log keeps the entries since the previous snapshot, for members that are slightly behind.
 */
final class Snapshots {
    /** Number of election timeouts after which a snapshot that could not be stored is tried again. */
    static final int RETRY_ELECTIONS = 10;

    /** Number of times that the free space is checked while the log grows to the size at which a snapshot is due. */
    private static final int SPACE_CHECKS = 8;

    private final DurableStorage storage;
    private final TimedStateMachine machine;
    private final Host host;
    private final long electionMillis;
    private final long logBytes;
    private final LongSupplier sharedIndex;
    private final List<CompletableFuture<Long>> waiting = new ArrayList<>();
    private boolean underWay;
    private boolean failed;
    private long begunMillis;
    private long bytesSince;
    private long nextSpaceCheck;
    private boolean spaceIsShort;

    /**
     * Creates no snapshot yet.
     *
     * @param logBytes size of the applied entries after which a snapshot is due
     * @param sharedIndex returns the index up to which all reachable members have the log
     */
    Snapshots(
            DurableStorage storage,
            TimedStateMachine machine,
            Host host,
            long electionMillis,
            long logBytes,
            LongSupplier sharedIndex) {
        this.storage = storage;
        this.machine = machine;
        this.host = host;
        this.electionMillis = electionMillis;
        this.logBytes = logBytes;
        this.sharedIndex = sharedIndex;
        this.nextSpaceCheck = logBytes / SPACE_CHECKS;
    }

    void applied(int bytes) {
        bytesSince += bytes;
        if (bytesSince >= nextSpaceCheck) {
            nextSpaceCheck = bytesSince + logBytes / SPACE_CHECKS;
            spaceIsShort = spaceWillBeShort();
        }
    }

    /** Returns whether the next snapshot might not fit on the disk any more once the log has reached its usual size. */
    private boolean spaceWillBeShort() {
        long snapshotBytes = 0;
        if (storage.snapshot() != null) {
            try (var present = storage.openSnapshot()) {
                snapshotBytes = present.totalBytes();
            }
        }
        return storage.freeBytes() - (logBytes - bytesSince) < snapshotBytes + logBytes;
    }

    boolean isDue(long now) {
        var due =
                failed ? now - begunMillis >= RETRY_ELECTIONS * electionMillis : spaceIsShort || bytesSince >= logBytes;
        return !underWay && (due || !waiting.isEmpty());
    }

    /** Returns whether the last attempt failed. The log grows until one succeeds. */
    boolean hasFailed() {
        return failed;
    }

    /** Requests a snapshot for an operator. The future completes with its index. */
    void request(CompletableFuture<Long> done) {
        waiting.add(done);
    }

    /** Begins a snapshot of the present state, which is that after the entry at the mark, in the formats of this level. */
    void begin(SnapshotMark mark, int formatLevel, long now) {
        var previous = storage.snapshot();
        if (previous != null && previous.index() >= mark.index()) {
            failed = false;
            answer(previous.index());
            return;
        }
        begunMillis = now;
        bytesSince = 0;
        nextSpaceCheck = logBytes / SPACE_CHECKS;
        spaceIsShort = false;
        SnapshotSink sink;
        try {
            sink = storage.beginSnapshot(mark);
        } catch (IOException e) {
            postpone(mark.index(), e);
            return;
        }
        underWay = true;
        var frozen = machine.freeze(formatLevel);
        host.inBackground(() -> {
            try {
                frozen.writeTo(sink.stream());
                sink.finish();
                host.onReplicaThread(() -> {
                    underWay = false;
                    failed = false;
                    var newest = storage.snapshot();
                    if (newest == null || newest.index() < mark.index()) {
                        storage.install(sink);
                        storage.compactTo(newest == null ? 0 : dispensable(newest.index(), sink.bytes()));
                        host.snapshotCreated(mark.index());
                    } else {
                        sink.close();
                    }
                    answer(mark.index());
                });
            } catch (ClosedByInterruptException theNodeStops) {
                sink.close();
            } catch (IOException e) {
                sink.discard();
                host.onReplicaThread(() -> postpone(mark.index(), e));
            } catch (RuntimeException | Error e) {
                host.fail("a snapshot could not be written", e);
            }
        });
    }

    /**
     * Tries again later. The log still has everything that the snapshot would have, so the member can continue as long as the log
     * can be written. In case the disk is full, the log loses the entries that the present snapshot has, which it keeps only for
     * members that lag behind.
     */
    private void postpone(long index, IOException reason) {
        underWay = false;
        failed = true;
        var present = storage.snapshot();
        if (present != null) {
            storage.compactTo(present.index());
        }
        host.warn("the snapshot at " + index + " could not be written (" + reason.getMessage() + "). The log keeps "
                + storage.logBytes() + " bytes until a snapshot succeeds: free some disk space");
        waiting.forEach(done -> done.completeExceptionally(reason));
        waiting.clear();
    }

    /**
     * Returns the index up to which the log may be removed. The log keeps what a reachable member still lacks, for example while
     * that member receives a snapshot. Otherwise the member would need another snapshot afterwards, and then another, as long as
     * there are many writes. But if the log is larger than the snapshot, a snapshot is the quicker way, and the log keeps nothing
     * for such members.
     */
    private long dispensable(long index, long snapshotBytes) {
        return storage.logBytes() > snapshotBytes ? index : Math.min(index, sharedIndex.getAsLong());
    }

    private void answer(long index) {
        waiting.forEach(done -> done.complete(index));
        waiting.clear();
    }
}
