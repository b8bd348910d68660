package io.concord.cache.local.sending;

import java.util.concurrent.TimeUnit;

/**
 * Tells whether the leader is <i>far</i>: even the shortest round trip to it has taken a millisecond. A new or busy JVM is slow, too, so
 * a few round trips prove nothing. They must add up to a quarter of a second. Thread-safe.
 */
final class LeaderDistance {
    private static final long FAR_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PROOF_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int SAMPLES_MIN = 8;

    private long term;
    private long shortestNanos;
    private long samples;

    synchronized void noteRoundTrip(long ofTerm, long nanos) {
        samples = ofTerm == term ? samples + 1 : 1;
        shortestNanos = samples == 1 ? nanos : Math.min(shortestNanos, nanos);
        term = ofTerm;
    }

    synchronized boolean isFar() {
        return shortestNanos >= FAR_NANOS && samples >= Math.max(SAMPLES_MIN, PROOF_NANOS / shortestNanos);
    }
}
