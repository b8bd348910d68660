package io.concord.server.raft.node;

import io.concord.raft.replica.ReplicaStatus;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides when the leader writes a checkpoint: a place in the log at which all members compare their states. Without a change to
 * any entry since the last checkpoint, none is written.
 */
final class Checkpoints {
    /**
     * The minimum time between two checkpoints. A digest reads the whole state, at several hundred megabytes a second, on one
     * background thread.
     */
    private static final long INTERVAL_NANOS = 60_000_000_000L;

    private final Supplier<ReplicaStatus> status;
    private final LongSupplier revision;
    private final LongSupplier nanoTime;
    private final Runnable mark;
    private long lastNanos;
    private long lastRevision;

    /**
     * @param revision returns the revision of the store on this node
     * @param mark writes a checkpoint to the log
     */
    Checkpoints(Supplier<ReplicaStatus> status, LongSupplier revision, LongSupplier nanoTime, Runnable mark) {
        this.status = status;
        this.revision = revision;
        this.nanoTime = nanoTime;
        this.mark = mark;
        this.lastNanos = nanoTime.getAsLong();
    }

    /** Writes a checkpoint if one is due. Called periodically, on one thread. */
    void consider() {
        var now = revision.getAsLong();
        var nanos = nanoTime.getAsLong();
        if (status.get().leads() && now != lastRevision && nanos - lastNanos >= INTERVAL_NANOS) {
            lastNanos = nanos;
            lastRevision = now;
            mark.run();
        }
    }
}
