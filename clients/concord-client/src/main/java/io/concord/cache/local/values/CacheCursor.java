package io.concord.cache.local.values;

import io.concord.core.operation.Leftovers;
import io.concord.core.operation.Position;

/**
 * Records how far one local cache has applied the cluster's invalidations, and how the cluster takes its evictions. Changed under the
 * lock of the {@code Subscriber}.
 */
public final class CacheCursor {
    /**
     * Whether the evictions of a cache go through the Raft log ({@code LOGGED}), or only through the leader's memory
     * ({@code RELAYED}).
     */
    public enum Mode {
        UNKNOWN,
        /** The cluster records none, until the cache is opened. */
        CLOSED,
        LOGGED,
        RELAYED
    }

    public volatile Mode mode = Mode.UNKNOWN;

    /** A cache that is not known to be relayed may have all of them. */
    public volatile Leftovers leftovers = Leftovers.ALL;

    /** Whether no call has read or changed the cache. */
    public volatile boolean isUnused = true;

    public final FirstReads firstReads = new FirstReads();

    /** Whether a writer that is cut off must leave no stale value. A {@code SharedWriteIntent} covers a slow commit only after a minute. */
    public volatile boolean announcesEachCommit;

    /** The stamp for a load while the cache is not subscribed. */
    public volatile long stamp;

    /** All invalidations up to here are applied. The position of a lease counts, too. */
    public Position position = Position.BEGINNING;

    /** The newest answer that has told the mode and the write intents. */
    public Position described = Position.BEGINNING;

    /** The tick of this instance's last notice. Its puts have that stamp, whatever it had not applied by then. */
    public long ownTick;

    public void reset() {
        if (mode != Mode.UNKNOWN) {
            firstReads.end();
        }
        leftovers = Leftovers.ALL;
        mode = Mode.UNKNOWN;
        position = Position.BEGINNING;
        described = Position.BEGINNING;
    }
}
