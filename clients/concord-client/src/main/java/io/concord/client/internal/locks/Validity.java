package io.concord.client.internal.locks;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The time until which the cluster certainly keeps a lease or a lock. It counts from when a request was sent, because the cluster
 * counts from a later moment. Times are nanoseconds of one monotonic clock. Thread-safe.
 */
final class Validity {
    private final long marginNanos;
    private final List<Renewal> renewals = new ArrayList<>();
    private Renewal confirmed;
    private volatile boolean isEnded;

    /** A request that sets the time to live. */
    static final class Renewal {
        private final long sentNanos;
        private final long ttlNanos;

        /** From when on the cluster cannot carry it out any more; empty while it is under way. */
        private OptionalLong finalNanos = OptionalLong.empty();

        private Renewal(long sentNanos, Duration ttl) {
            this.sentNanos = sentNanos;
            // The cluster takes whole milliseconds.
            this.ttlNanos = ttl.truncatedTo(ChronoUnit.MILLIS).toNanos();
        }
    }

    /** @param margin how long before the end the holder must stop */
    Validity(long sentNanos, Duration ttl, Duration margin) {
        this.marginNanos = margin.toNanos();
        this.confirmed = new Renewal(sentNanos, ttl);
    }

    /** Returns the earliest end. Each renewal that the cluster may carry out after the confirmed one can shorten it. */
    synchronized long endNanos() {
        long end = confirmed.sentNanos + confirmed.ttlNanos;
        for (var other : renewals) {
            end = earlier(end, later(other.sentNanos, confirmed.sentNanos) + other.ttlNanos);
        }
        return end;
    }

    /** Returns when the holder must stop. */
    long stopNanos() {
        return endNanos() - marginNanos;
    }

    boolean isSafe(long now) {
        return !isEnded && now - stopNanos() < 0;
    }

    /** Makes this unsafe for good, because the lease is lost or closed. */
    void end() {
        isEnded = true;
    }

    synchronized Renewal sent(Duration ttl, long now) {
        var renewal = new Renewal(now, ttl);
        renewals.add(renewal);
        return renewal;
    }

    synchronized void confirm(Renewal renewal, long now) {
        renewal.finalNanos = OptionalLong.of(now);
        if (renewal.sentNanos - confirmed.sentNanos >= 0) {
            confirmed = renewal;
        }
        renewals.removeIf(
                other -> other.finalNanos.isPresent() && other.finalNanos.getAsLong() - confirmed.sentNanos < 0);
    }

    /** @param finalNanos from when on the cluster cannot carry the renewal out any more */
    synchronized void doubt(Renewal renewal, long finalNanos) {
        renewal.finalNanos = OptionalLong.of(finalNanos);
    }

    /** Forgets a renewal that the cluster has certainly not carried out, or that cannot shorten the time. */
    synchronized void forget(Renewal renewal) {
        renewals.remove(renewal);
    }

    private static long earlier(long one, long other) {
        return one - other < 0 ? one : other;
    }

    static long later(long one, long other) {
        return one - other < 0 ? other : one;
    }
}
