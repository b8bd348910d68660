package io.concord.jcache.foreign;

import io.concord.cache.setup.TierSizes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.cache.expiry.ExpiryPolicy;

/** Reads an {@code org.ehcache.config.CacheConfiguration}. */
record EhcacheObject(Reflected configuration, Omissions omissions) {
    private static final String POLICIES = "org.ehcache.config.builders.ExpiryPolicyBuilder$";

    ForeignSettings settings() {
        var switches = configuration.call("getServiceConfigurations").elements().stream()
                .map(this::service)
                .reduce(ForeignSettings.NONE, ForeignSettings::or);
        var advisor = configuration.call("getEvictionAdvisor");
        if (advisor.object() != null && !advisor.className().startsWith("org.ehcache.")) {
            omissions.warn("the eviction advisor", "a full cache may evict any entry");
        }
        var pools = configuration.call("getResourcePools");
        var tiers = pools.call("getResourceTypeSet").elements().stream()
                .map(type -> pools.call("getPoolForResource", type.object()))
                .toList();
        return new ForeignSettings(
                expiry(),
                size(tiers),
                needsCopies(tiers) ? Optional.of(false) : Optional.empty(),
                switches.statistics(),
                switches.management());
    }

    private ForeignSettings service(Reflected service) {
        if (service.is("org.ehcache.jsr107.config.Jsr107CacheConfiguration")) {
            return new ForeignSettings(
                    Optional.empty(),
                    TierSizes.NONE,
                    Optional.empty(),
                    flag(service.call("isStatisticsEnabled")),
                    flag(service.call("isManagementEnabled")));
        }
        var name = service.className();
        if (name.contains("LoaderWriter")) {
            omissions.refuse("the loader-writer", "pass a MutableConfiguration with a CacheLoader or CacheWriter");
        } else if (name.contains("EventListener")) {
            omissions.refuse("a listener", "remove it, or register a CacheEntryListener of JCache");
        } else if (name.contains("XAStore")) {
            omissions.refuse("the XA transactions", "remove them");
        } else if (!name.contains("Copier")) {
            omissions.warn("the " + name, "the cache works without it");
        }
        return ForeignSettings.NONE;
    }

    private static Optional<Boolean> flag(Reflected state) {
        return Optional.of(state.constant())
                .filter(name -> name.matches("ENABLED|DISABLED"))
                .map("ENABLED"::equals);
    }

    /** Calls only Ehcache's fixed policies, because any other policy may depend on the entry. */
    private Optional<ExpiryPolicy> expiry() {
        var policy = configuration.call("getExpiryPolicy");
        boolean isIdle = policy.is(POLICIES + "TimeToIdleExpiryPolicy");
        if (isIdle || policy.is(POLICIES + "TimeToLiveExpiryPolicy")) {
            var time = policy.call("getExpiryForCreation", "key", "value").as(Duration.class);
            return Optional.of(isIdle ? ForeignSettings.timeToIdle(time) : ForeignSettings.timeToLive(time));
        }
        // NO_EXPIRY is the only class inside the interface.
        if (!policy.className().startsWith("org.ehcache.expiry.ExpiryPolicy$")) {
            omissions.refuseCustomExpiry();
        }
        return Optional.empty();
    }

    private TierSizes size(List<Reflected> tiers) {
        if (tiers.stream().allMatch(tier -> tier.is("org.ehcache.config.SizedResourcePool"))) {
            return tiers.stream().map(EhcacheObject::size).reduce(TierSizes.NONE, TierSizes::and);
        }
        omissions.warnOfSize("the shared resources");
        return TierSizes.NONE;
    }

    private static TierSizes size(Reflected tier) {
        long size = tier.call("getSize").as(Long.class);
        var unit = tier.call("getUnit");
        return unit.constant().equals("ENTRIES")
                ? TierSizes.ofEntries(size)
                : TierSizes.ofBytes(unit.call("toBytes", size).as(Long.class), isHeap(tier));
    }

    /** Returns whether each hit is a copy, or the entries outlive the JVM. Clustered tiers are persistent. */
    private static boolean needsCopies(List<Reflected> tiers) {
        return tiers.stream().noneMatch(EhcacheObject::isHeap)
                || tiers.stream().anyMatch(tier -> tier.call("isPersistent").as(Boolean.class));
    }

    private static boolean isHeap(Reflected tier) {
        return tier.call("getType").constant().equals("HEAP");
    }
}
