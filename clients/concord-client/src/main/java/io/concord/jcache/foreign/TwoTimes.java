package io.concord.jcache.foreign;

import java.io.Serializable;
import java.time.Duration;
import javax.cache.expiry.ExpiryPolicy;
import org.jspecify.annotations.Nullable;

/** A policy with a time to live and a time to idle. JCache's methods cannot express that, so they give each write the time to idle. */
public record TwoTimes(Duration timeToLive, Duration timeToIdle) implements ExpiryPolicy, Serializable {
    @Override
    public javax.cache.expiry.Duration getExpiryForCreation() {
        return ForeignSettings.timeToLive(timeToIdle).getExpiryForCreation();
    }

    @Override
    public javax.cache.expiry.Duration getExpiryForUpdate() {
        return getExpiryForCreation();
    }

    @Override
    public javax.cache.expiry.@Nullable Duration getExpiryForAccess() {
        return null;
    }
}
