package io.concord.cache.setup;

import io.concord.core.model.Limits;
import io.concord.jcache.api.Eviction;
import io.concord.settings.NearSettings;
import java.time.Duration;
import java.util.Optional;
import javax.cache.expiry.EternalExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The resolved settings of one cache.
 *
 * @param evictableIfEmpty whether a namespace without entries becomes evictable if {@code eviction} leaves that open
 * @param sharesValues whether hits of the near cache return the same mutable object
 * @param localEntriesMax the limit of local values in this instance; positive
 * @param localWeightMax the limit of the weight of local values in this instance; {@link Long#MAX_VALUE} for none
 * @param isPrivate whether local keys and values must not leave this instance
 * @param staleMaxAge how long {@code on-unavailable=stale} uses a value after it was last known to be current
 */
public record CacheSetup(
        ExpiryPolicy expiry,
        Eviction eviction,
        boolean evictableIfEmpty,
        NearSettings.Mode nearCache,
        boolean sharesValues,
        int localEntriesMax,
        long localWeightMax,
        boolean isPrivate,
        Optional<Duration> staleMaxAge,
        boolean putAfterMissIsLoad) {
    public CacheSetup withoutExpiry() {
        return withExpiry(new EternalExpiryPolicy());
    }

    CacheSetup withExpiry(ExpiryPolicy policy) {
        return new CacheSetup(
                policy,
                eviction,
                evictableIfEmpty,
                nearCache,
                sharesValues,
                localEntriesMax,
                localWeightMax,
                isPrivate,
                staleMaxAge,
                putAfterMissIsLoad);
    }

    /** Returns whether the policy is the one of a configuration that sets none. */
    public static boolean isUnset(ExpiryPolicy policy) {
        return policy.getClass() == EternalExpiryPolicy.class;
    }

    /** Returns the time to live of a new entry, which may be zero; empty if it never expires. */
    public Optional<Duration> timeToLive() {
        return finite(expiry.getExpiryForCreation());
    }

    /** Returns the time to live that a read gives to an entry; empty if reads change nothing. */
    public Optional<Duration> timeToIdle() {
        return finite(expiry.getExpiryForAccess());
    }

    private static Optional<Duration> finite(javax.cache.expiry.@Nullable Duration time) {
        return Optional.ofNullable(time)
                .filter(given -> !given.isEternal())
                .map(given -> given.getTimeUnit().toMillis(given.getDurationAmount()))
                .filter(millis -> millis <= Limits.TTL_MILLIS_MAX)
                .map(Duration::ofMillis);
    }
}
