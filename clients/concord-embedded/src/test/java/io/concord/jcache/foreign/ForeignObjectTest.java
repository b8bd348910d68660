package io.concord.jcache.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ehcache.jsr107.Eh107Configuration.fromEhcacheCacheConfiguration;

import com.github.benmanes.caffeine.jcache.configuration.CaffeineConfiguration;
import com.hazelcast.config.CacheConfig;
import io.concord.jcache.api.ConcordCache;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import javax.cache.Cache;
import javax.cache.configuration.Configuration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.TouchedExpiryPolicy;
import org.ehcache.config.builders.CacheConfigurationBuilder;
import org.ehcache.config.builders.CacheEventListenerConfigurationBuilder;
import org.ehcache.config.builders.ExpiryPolicyBuilder;
import org.ehcache.config.builders.ResourcePoolsBuilder;
import org.ehcache.config.units.MemoryUnit;
import org.ehcache.event.EventType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.config.Config;
import org.redisson.jcache.configuration.RedissonConfiguration;

class ForeignObjectTest extends OpeningFixture {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final OptionalLong HOUR_NANOS = OptionalLong.of(HOUR.toNanos());
    private static final String TIME_TO_LIVE = "concord.client.caches.prices.time-to-live";

    private final CacheConfigurationBuilder<Object, Object> ehcache =
            CacheConfigurationBuilder.newCacheConfigurationBuilder(
                    Object.class, Object.class, ResourcePoolsBuilder.heap(5));
    private final CaffeineConfiguration<Object, Object> caffeine = new CaffeineConfiguration<>();
    private final MutableConfiguration<Object, Object> hourly = new MutableConfiguration<>()
            .setExpiryPolicyFactory(CreatedExpiryPolicy.factoryOf(javax.cache.expiry.Duration.ONE_HOUR));

    private Cache<Object, Object> local(Configuration<Object, Object> configuration) {
        return manager("values=local").createCache("prices", configuration);
    }

    @ParameterizedTest
    @ValueSource(strings = {"values=local", "values=shared"})
    void expiry_and_size_are_kept(String values) {
        var hazelcast = new CacheConfig<>(hourly);
        hazelcast.getEvictionConfig().setSize(5);
        var manager = manager(values, "caches.*.evictable=true");

        Map.of(
                        "ehcache",
                        fromEhcacheCacheConfiguration(
                                ehcache.withExpiry(ExpiryPolicyBuilder.timeToLiveExpiration(HOUR))),
                        "caffeine",
                        caffeine.setExpireAfterWrite(HOUR_NANOS).setMaximumSize(OptionalLong.of(5)),
                        "hazelcast",
                        hazelcast)
                .forEach((name, configuration) -> {
                    var cache = manager.createCache(name, configuration);
                    assertExpiresAfterAnHour(cache);
                    assertKeepsOfTwenty(cache, 1, 5);
                });

        assertThat(warnings).noneMatch(line -> line.contains("cannot use"));
    }

    @Test
    void a_time_to_idle_is_kept() {
        for (var given : List.of(
                fromEhcacheCacheConfiguration(ehcache.withExpiry(ExpiryPolicyBuilder.timeToIdleExpiration(HOUR))),
                caffeine.setExpireAfterAccess(HOUR_NANOS))) {
            assertThat(configuration(local(given)).getExpiryPolicyFactory().create())
                    .isEqualTo(new TouchedExpiryPolicy(javax.cache.expiry.Duration.ONE_HOUR));
        }
    }

    @ParameterizedTest
    @CsvSource({"preset=shared, 2", "caches.*.time-to-idle=1h, 0", "caches.*.time-to-live=1h, 0"})
    void an_adopted_time_to_idle_of_shared_values_gets_one_warning(String setting, int expected) {
        var manager = manager("values=shared", setting);
        var idle = new MutableConfiguration<>()
                .setExpiryPolicyFactory(TouchedExpiryPolicy.factoryOf(javax.cache.expiry.Duration.ONE_HOUR));

        Map.of(
                        "ehcache",
                        fromEhcacheCacheConfiguration(
                                ehcache.withExpiry(ExpiryPolicyBuilder.timeToIdleExpiration(HOUR))),
                        "caffeine",
                        caffeine.setExpireAfterAccess(HOUR_NANOS),
                        "standard",
                        idle)
                .forEach((name, configuration) -> {
                    var cache = manager.createCache(name, configuration);
                    cache.put("tea", 3);
                    cache.get("tea");
                });

        assertThat(warnings)
                .filteredOn(line -> line.contains("is a write"))
                .hasSize(expected)
                .allMatch(line -> line.contains("expireAfterAccess") && !line.contains("'standard'"));
    }

    @Test
    void a_lower_tier_of_ehcache_lifts_the_limit_of_the_heap() {
        var tiered = ehcache.withResourcePools(ResourcePoolsBuilder.heap(5).offheap(100, MemoryUnit.MB));

        assertKeepsOfTwenty(local(fromEhcacheCacheConfiguration(tiered)), 20, 20);
        assertThat(warnings).noneMatch(line -> line.contains("prices"));
    }

    @Test
    void a_custom_expiry_needs_a_setting() {
        var custom = fromEhcacheCacheConfiguration(ehcache.withExpiry(
                ExpiryPolicyBuilder.expiry().create((key, value) -> HOUR).build()));

        assertThatThrownBy(() -> local(custom)).hasMessageContaining(TIME_TO_LIVE);
        assertExpiresAfterAnHour(
                manager("values=local", "caches.prices.time-to-live=1h").createCache("prices", custom));
    }

    @Test
    void a_listener_is_refused_unless_a_release_has_accepted_the_configuration() {
        var heard = ehcache.withService(
                CacheEventListenerConfigurationBuilder.newEventListenerConfiguration(event -> {}, EventType.CREATED));

        assertThatThrownBy(() -> local(fromEhcacheCacheConfiguration(heard)))
                .hasMessageContaining("CacheEntryListener");
        local(fromEhcacheCacheConfiguration(heard.withValueSerializingCopier()));

        assertThat(warnings).anyMatch(line -> line.contains("CacheEntryListener"));
    }

    @Test
    void both_of_caffeines_times_count_and_the_log_names_the_weight() {
        caffeine.setExpireAfterAccess(HOUR_NANOS)
                .setExpireAfterWrite(OptionalLong.of(2 * HOUR.toNanos()))
                .setMaximumWeight(OptionalLong.of(9));

        var cache = local(caffeine);

        assertThat(((ConcordCache<?, ?>) cache).effectiveSettings().toString())
                .contains("time-to-live=2h", "time-to-idle=1h");
        assertExpiresAfterAnHour(cache);
        assertThat(warnings).singleElement().asString().contains("max-size");
    }

    @Test
    void redisson_keeps_its_expiry_and_stays_by_value() {
        var wrapper = RedissonConfiguration.fromConfig((Config) null, hourly.setStoreByValue(false));

        assertExpiresAfterAnHour(manager().createCache("prices", wrapper));
    }

    @Test
    void an_unknown_configuration_is_accepted_and_the_log_names_the_settings() {
        class Tuned extends MutableConfiguration<Object, Object> {
            private static final long serialVersionUID = 1;
        }
        manager().createCache("prices", hourly);
        assertThat(warnings).noneMatch(line -> line.contains(TIME_TO_LIVE));

        manager().createCache("prices", new Tuned());

        assertThat(warnings).anyMatch(line -> line.contains(TIME_TO_LIVE));
    }
}
