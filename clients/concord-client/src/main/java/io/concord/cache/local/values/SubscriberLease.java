package io.concord.cache.local.values;

import io.concord.core.operation.Position;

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

    private volatile long endNanos = NONE;

    public SubscriberLease(Position position) {
        this.position = position;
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
