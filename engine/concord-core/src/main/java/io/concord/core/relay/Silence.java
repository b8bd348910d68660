package io.concord.core.relay;

/** The time for which a leader has served no renewal, although it has expected one or has been paused. Not thread-safe. */
final class Silence {
    /** Longer than a lease, so each instance needs a renewal before its next hit. */
    private static final long OUTAGE_MILLIS = 3_000;

    /** Shorter than the time after which the log removes a silent subscriber. */
    private static final long USUAL_MILLIS_MAX = 1_500;

    private long sinceMillis;

    Silence(long nowMillis) {
        this.sinceMillis = nowMillis;
    }

    /** Notes that the cluster has no subscribers. That explains no silence which has begun earlier. */
    void excuse(long nowMillis) {
        if (nowMillis - sinceMillis < USUAL_MILLIS_MAX) {
            sinceMillis = nowMillis;
        }
    }

    /** Notes a renewal, and returns whether it ends an outage for all clients. */
    boolean end(long nowMillis) {
        boolean wasOutage = nowMillis - sinceMillis >= OUTAGE_MILLIS;
        sinceMillis = Math.max(sinceMillis, nowMillis);
        return wasOutage;
    }
}
