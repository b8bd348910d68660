package io.concord.jcache.foreign;

import io.concord.cache.setup.TierSizes;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.expiry.EternalExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;

/** Reads a {@code CaffeineConfiguration}. */
record CaffeineObject(Reflected configuration, Omissions omissions) {
    private static final long NEVER = Long.MAX_VALUE;

    ForeignSettings settings() {
        return ForeignSettings.of(omissions.hasTimeToLive() ? Optional.empty() : expiry(), size());
    }

    /** The time of a refresh becomes a time to live, which keeps no value longer than Caffeine does. */
    private Optional<ExpiryPolicy> expiry() {
        if (configuration.call("getExpiryFactory").as(Optional.class).isPresent()) {
            omissions.refuseCustomExpiry();
        }
        CompleteConfiguration<?, ?> standard = configuration.as(CompleteConfiguration.class);
        long writeNanos = number("getExpireAfterWrite").orElse(NEVER);
        long accessNanos = number("getExpireAfterAccess").orElse(NEVER);
        long refreshNanos =
                standard.isReadThrough() ? number("getRefreshAfterWrite").orElse(NEVER) : NEVER;
        var shortest = Duration.ofNanos(Math.min(writeNanos, Math.min(accessNanos, refreshNanos)));
        if (shortest.toNanos() == NEVER) {
            return Optional.empty();
        }
        if (!EternalExpiryPolicy.factoryOf().equals(standard.getExpiryPolicyFactory())) {
            omissions.refuse(
                    "Caffeine's times beside the expiry policy",
                    "remove one of the two, or replace both with " + omissions.key("time-to-live"));
            return Optional.empty();
        }
        if (writeNanos == NEVER && refreshNanos == NEVER) {
            return Optional.of(ForeignSettings.timeToIdle(shortest));
        }
        var timeToLive = Duration.ofNanos(Math.min(writeNanos, refreshNanos));
        if (refreshNanos < writeNanos) {
            omissions.warn(
                    "the refresh",
                    "entries expire " + timeToLive.toMillis() + " ms after a write, unless you set "
                            + omissions.key("time-to-live"));
        }
        return Optional.of(
                shortest.equals(timeToLive) || shortest.toMillis() == 0
                        ? ForeignSettings.timeToLive(shortest)
                        : new TwoTimes(timeToLive, shortest));
    }

    private TierSizes size() {
        var entries = number("getMaximumSize");
        if (number("getMaximumWeight").isPresent()) {
            omissions.warnOfSize("the maximum weight");
        } else if (entries.orElse(1) <= 0) {
            omissions.warnOfSize("the maximum size " + entries.getAsLong());
        }
        return TierSizes.ofEntries(Math.max(0, entries.orElse(0)));
    }

    private OptionalLong number(String getter) {
        return configuration.call(getter).as(OptionalLong.class);
    }
}
