package io.concord.cache.setup;

import static io.concord.settings.CacheSetting.TIME_TO_IDLE;
import static io.concord.settings.CacheSetting.TIME_TO_LIVE;
import static io.concord.settings.SettingSource.CREATOR;
import static io.concord.settings.SettingSource.FRAMEWORK;
import static io.concord.settings.SettingSource.OLD_CACHE;
import static io.concord.settings.SettingSource.ONE_CACHE;
import static io.concord.settings.SettingType.NEVER;

import io.concord.settings.CacheSetting;
import io.concord.settings.SettingLayer;
import io.concord.settings.SettingSource;
import io.concord.settings.SettingValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The expiry of a cache. Unlike other settings, both times come from one source: the strongest source that has any expiry.
 *
 * @param policy replaces the times if it is present
 * @param source null if no source has an expiry
 */
record ExpiryChoice(
        SettingLayer times,
        Optional<ExpiryRules> policy,
        @Nullable SettingSource source) {
    static ExpiryChoice of(CacheSources sources) {
        for (var source : TIME_TO_LIVE.sources()) {
            if (sources.hasExpiry(source) && !(source == FRAMEWORK && sources.isIrreplaceable())) {
                // Spring creates a cache with a policy that repeats its settings.
                var ofFramework = of(sources, FRAMEWORK);
                var own = of(sources, source);
                return source == CREATOR && ofFramework.includes(own) ? ofFramework : own;
            }
        }
        return new ExpiryChoice(SettingLayer.EMPTY, Optional.empty(), null);
    }

    static ExpiryChoice of(CacheSources sources, SettingSource source) {
        var times = new HashMap<>(sources.layer(source).values());
        times.keySet().retainAll(Set.of(TIME_TO_LIVE, TIME_TO_IDLE));
        return new ExpiryChoice(
                new SettingLayer(times), Optional.ofNullable(sources.policies().get(source)), source);
    }

    boolean includes(ExpiryChoice other) {
        return policy.equals(other.policy)
                && other.times.values().keySet().stream()
                        .allMatch(time -> times.get(time).equals(other.times.get(time)));
    }

    /**
     * Adds the second time that local values can have. A time to idle keeps a longer time to live of a weaker source, so that popular
     * values expire, too. A creator's policy acts as it does in other providers.
     */
    ExpiryChoice forLocalValues(CacheSources sources, Optional<SettingValue<Duration>> ofPreset) {
        if (policy.isPresent()) {
            return this;
        }
        var idle = times.find(TIME_TO_IDLE).or(() -> sources.layer(ONE_CACHE).find(TIME_TO_IDLE));
        var shortest =
                idle.map(SettingValue::value).filter(ExpiryRules::isFinite).orElse(Duration.ZERO);
        var live = times.find(TIME_TO_LIVE)
                .or(() -> weakerTimeToLive(sources)
                        .or(() -> ofPreset)
                        .filter(time -> source != CREATOR && time.value().compareTo(shortest) > 0));
        var both = new HashMap<CacheSetting<?>, SettingValue<?>>();
        idle.ifPresent(time -> both.put(TIME_TO_IDLE, time));
        live.ifPresent(time -> both.put(TIME_TO_LIVE, time));
        return new ExpiryChoice(new SettingLayer(both), policy, source);
    }

    private Optional<SettingValue<Duration>> weakerTimeToLive(CacheSources sources) {
        return source == null
                ? Optional.empty()
                : Stream.of(
                                sources.layer(ONE_CACHE),
                                sources.layer(FRAMEWORK),
                                sources.ofStarter(),
                                sources.layer(OLD_CACHE))
                        .flatMap(layer -> layer.find(TIME_TO_LIVE).stream())
                        .findFirst();
    }

    ExpiryRules rules() {
        return policy.orElseGet(() -> times.values().isEmpty()
                ? ExpiryRules.UNSET
                : new ExpiryRules.Times(
                        times.get(TIME_TO_LIVE).orElse(NEVER),
                        times.get(TIME_TO_IDLE).orElse(NEVER)));
    }
}
