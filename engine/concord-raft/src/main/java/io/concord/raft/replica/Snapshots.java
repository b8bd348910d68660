package io.concord.raft.replica;

import io.concord.raft.consensus.SnapshotMark;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.SnapshotSink;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The snapshots that this member makes of its own state: frozen at no cost, written by another thread, and installed once they
 * are on disk.
 */
final class Snapshots {
    /** Number of election timeouts after which a snapshot that could not be stored is tried again. */
    static final int RETRY_ELECTIONS = 10;

    private final DurableStorage storage;
    private final TimedStateMachine machine;
    private final Host host;
    private final long electionMillis;
    private final LogCompaction compaction;
    private final List<CompletableFuture<Long>> waiting = new ArrayList<>();
    private boolean underWay;
    private boolean failed;
    private long begunMillis;

    Snapshots(
            DurableStorage storage,
            TimedStateMachine machine,
            Host host,
            long electionMillis,
            LogCompaction compaction) {
        this.storage = storage;
        this.machine = machine;
        this.host = host;
        this.electionMillis = electionMillis;
        this.compaction = compaction;
    }

    boolean isDue(long now) {
        if (underWay) {
            return false;
        }
        return !waiting.isEmpty()
                || (failed ? now - begunMillis >= RETRY_ELECTIONS * electionMillis : compaction.needsSnapshot());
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
        compaction.restartInterval();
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
                host.onReplicaThread(() -> install(sink, mark.index()));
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

    private void install(SnapshotSink finished, long index) {
        underWay = false;
        failed = false;
        var newest = storage.snapshot();
        if (newest == null || newest.index() < index) {
            compaction.install(finished, index);
            host.snapshotCreated(index);
        } else {
            host.inBackground(finished::discard);
        }
        answer(index);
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
            compaction.makeSpace(present.index());
        }
        host.warn("the snapshot at " + index + " could not be written (" + reason.getMessage() + "). The log keeps "
                + storage.logBytes() + " bytes until a snapshot succeeds: free some disk space");
        waiting.forEach(done -> done.completeExceptionally(reason));
        waiting.clear();
    }

    private void answer(long index) {
        waiting.forEach(done -> done.complete(index));
        waiting.clear();
    }
}
