package io.concord.cache.local.values;

import io.concord.core.operation.Position;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The time until which a client may answer from its local caches without asking the cluster. All its subscribed caches share this
 * lease. Each subscription has its own, so a late answer cannot renew the next one.
 */
public final class SubscriberLease {
    private static final long NONE = Long.MIN_VALUE;

    /** The stamp for a load that begins now. */
    public volatile long stamp;

    // Guarded by the lock of the Subscriber.
    /** All subscribed caches have applied the invalidations up to here. */
    public Position position;

    /** The term of the leader that has granted the lease. */
    public long term;

    /** The ticks of answers that only some caches have applied, oldest first. */
    private final Queue<Ahead> ahead = new ArrayDeque<>();

    private volatile long endNanos = NONE;

    private record Ahead(long tick, Position position) {}

    public SubscriberLease(Position position) {
        this.position = position;
    }

    /**
     * Keeps the {@link #stamp} below a tick until all subscribed caches have reached the position of that tick's answer. Otherwise a
     * load of a cache that is ahead could store a result which it has built from a stale value of another cache.
     */
    public void stayBelow(long tick, Position until) {
        ahead.add(new Ahead(tick, until));
    }

    /** Raises the {@link #stamp} as far as {@link #stayBelow} allows. */
    public void advance(long wanted) {
        while (!ahead.isEmpty() && !position.isBehind(ahead.element().position())) {
            ahead.remove();
        }
        stamp = Math.max(
                stamp,
                ahead.isEmpty() ? wanted : Math.min(wanted, ahead.element().tick() - 1));
    }

    public boolean isValid(long nowNanos) {
        long end = endNanos;
        return end != NONE && nowNanos - end < 0;
    }

    public void grant(long grantingTerm, long untilNanos) {
        if (endNanos == NONE || grantingTerm != term || untilNanos - endNanos > 0) {
            term = grantingTerm;
            endNanos = untilNanos;
        }
    }
}
