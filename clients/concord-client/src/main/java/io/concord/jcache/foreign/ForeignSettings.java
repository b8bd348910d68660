package io.concord.jcache.foreign;

import io.concord.cache.setup.TierSizes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import javax.cache.expiry.TouchedExpiryPolicy;

/**
 * The settings of another provider that override a cache's JCache configuration. An empty setting overrides nothing.
 *
 * @param byReference whether the hits of that provider return the same object
 */
public record ForeignSettings(
        Optional<ExpiryPolicy> expiry,
        TierSizes size,
        Optional<Boolean> byReference,
        Optional<Boolean> statistics,
        Optional<Boolean> management) {
    public static final ForeignSettings NONE = of(Optional.empty(), TierSizes.NONE);

    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    static ForeignSettings of(Optional<ExpiryPolicy> expiry, TierSizes size) {
        return new ForeignSettings(expiry, size, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns these settings, completed by the others. */
    public ForeignSettings or(ForeignSettings other) {
        return new ForeignSettings(
                expiry.or(other::expiry),
                size.equals(TierSizes.NONE) ? other.size : size,
                byReference.or(other::byReference),
                statistics.or(other::statistics),
                management.or(other::management));
    }

    public ForeignSettings byValue() {
        return new ForeignSettings(expiry, size, Optional.of(false), statistics, management);
    }

    /** Returns whether the only expiry is a time to idle. */
    public boolean hasTimeToIdle() {
        return expiry.filter(TouchedExpiryPolicy.class::isInstance).isPresent();
    }

    static ExpiryPolicy timeToLive(Duration time) {
        return new ModifiedExpiryPolicy(inMillis(time));
    }

    static ExpiryPolicy timeToIdle(Duration time) {
        return new TouchedExpiryPolicy(inMillis(time));
    }

    /** Unlike JCache's eternal policy, this policy overrides a default time to live. */
    static ExpiryPolicy noExpiry() {
        return timeToLive(LONGEST);
    }

    /** Rounds up, because JCache has no finer unit, and stores nothing with a duration of zero. */
    private static javax.cache.expiry.Duration inMillis(Duration time) {
        return time.compareTo(LONGEST) >= 0
                ? javax.cache.expiry.Duration.ETERNAL
                : new javax.cache.expiry.Duration(
                        TimeUnit.MILLISECONDS, time.plusMillis(1).minusNanos(1).toMillis());
    }

    /** Returns the key of a client setting of one cache, for messages. */
    static String key(String cache, String setting) {
        return "concord.client.caches." + cache + "." + setting;
    }
}
