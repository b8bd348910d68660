package io.concord.cache.adapter;

import java.util.concurrent.TimeUnit;

/**
 * Records when one thread has looked for a key in vain, so that its later put cannot undo a newer eviction. A later read does not renew the stamp, because Shiro reads the key again between its load and its
 * put.
 *
 * @param stamp the stamp of the first miss
 * @param lastStamp the stamp of the last miss; {@link Long#MAX_VALUE} if the thread has seen the state of the key since
 * @param nanos the time of the last miss
 * @param isLastRead whether the thread's last read of the key was a miss
 */
public record Miss(long stamp, long lastStamp, long nanos, boolean isLastRead) {
    /** The longest load that is recognized. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    boolean isKeptAt(long nowNanos) {
        return nowNanos - nanos < KEPT_NANOS;
    }

    /** After a minute, a put more likely belongs to another request. */
    boolean isRecentAt(long nowNanos) {
        return nowNanos - nanos < RECENT_NANOS;
    }

    Miss then(Miss later) {
        return isKeptAt(later.nanos)
                ? new Miss(Math.min(stamp, later.stamp), later.lastStamp, later.nanos, later.isLastRead)
                : later;
    }

    Miss seen(boolean isPresent) {
        return new Miss(stamp, Long.MAX_VALUE, nanos, isLastRead && !isPresent);
    }
}
