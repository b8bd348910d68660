package io.concord.server.raft.node;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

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

    /** A larger state gets a longer interval in proportion, so that digests take the same small share of a processor. */
    private static final long BYTES_PER_INTERVAL = 128L << 20;

    private final BooleanSupplier leadsOthers;
    private final LongSupplier stateBytes;
    private final LongSupplier revision;
    private final LongSupplier nanoTime;
    private final Runnable mark;
    private long lastNanos;
    private long lastRevision;

    /**
     * @param leadsOthers returns whether this node leads, and has another member to compare its state with
     * @param revision returns the revision of the store on this node
     * @param mark writes a checkpoint to the log
     */
    Checkpoints(
            BooleanSupplier leadsOthers,
            LongSupplier revision,
            LongSupplier stateBytes,
            LongSupplier nanoTime,
            Runnable mark) {
        this.leadsOthers = leadsOthers;
        this.stateBytes = stateBytes;
        this.revision = revision;
        this.nanoTime = nanoTime;
        this.mark = mark;
        this.lastNanos = nanoTime.getAsLong();
    }

    /** Writes a checkpoint if one is due. Called periodically, on one thread. */
    void consider() {
        var now = revision.getAsLong();
        var nanos = nanoTime.getAsLong();
        long interval = INTERVAL_NANOS * Math.max(1, stateBytes.getAsLong() / BYTES_PER_INTERVAL);
        if (now != lastRevision && nanos - lastNanos >= interval && leadsOthers.getAsBoolean()) {
            lastNanos = nanos;
            lastRevision = now;
            mark.run();
        }
    }
}
