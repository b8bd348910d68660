package io.concord.caffeine;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.ConcordCacheManager;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** Two instances on one database. Only the first has {@code @EnableCaching}, so its named caches open before their builders run. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SpringBootTest {
    private static final String DATABASE = "jdbc:h2:mem:caffeine;DB_CLOSE_DELAY=-1";

    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final AtomicInteger loads = new AtomicInteger();
    private final ConfigurableApplicationContext first;
    private final ConfigurableApplicationContext second;

    @EnableAutoConfiguration
    static class Shop {
        @Bean
        SimpleMeterRegistry meters() {
            return new SimpleMeterRegistry();
        }

        @Bean
        Cache<Integer, Integer> early(ConcordCaffeine caches) {
            return caches.newBuilder("early").build();
        }
    }

    @EnableCaching
    static class CachingShop extends Shop {}

    @EnableAutoConfiguration
    static class ShopWithoutEarlyCache {}

    SpringBootTest() {
        var sql = new JdbcTemplate(new DriverManagerDataSource(DATABASE, "sa", ""));
        sql.execute("create table price(id int primary key, cents int) as select x, 0 from system_range(1, 20)");
        first = start(CachingShop.class);
        second = start(Shop.class);
    }

    private ConfigurableApplicationContext start(Class<?> application) {
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.datasource.url=" + DATABASE,
                        "--concord.client.endpoints=" + store.address(),
                        "--concord.cache.preset=local",
                        "--concord.cache.defaults.time-to-live=10m",
                        "--concord.cache.defaults.max-entries=2",
                        "--concord.cache.defaults.key-prefix=shop",
                        "--concord.cache.caches.limited.time-to-live=10m",
                        "--concord.cache.caches.followed.follow-database=true",
                        "--concord.database.tables=price");
    }

    @AfterAll
    void stop() {
        first.close();
        second.close();
        store.close();
    }

    private LoadingCache<Integer, Integer> cache(ConfigurableApplicationContext instance, String name) {
        var sql = instance.getBean(JdbcTemplate.class);
        return Instances.subscribed(instance.getBean(ConcordCaffeine.class)
                .newBuilder(name)
                .maximumSize(5)
                .refreshAfterWrite(Duration.ofHours(1))
                .executor(Runnable::run)
                .build(CacheLoader.<Integer, Integer>bulk(keys -> {
                    loads.incrementAndGet();
                    return keys.stream()
                            .collect(Collectors.toMap(
                                    key -> key,
                                    key -> sql.queryForObject(
                                            "select cents from price where id = ?", Integer.class, key)));
                })));
    }

    private void raise(int id) {
        first.getBean(JdbcTemplate.class).update("update price set cents = cents + 1 where id = ?", id);
    }

    private static void inTransaction(ConfigurableApplicationContext instance, Consumer<TransactionStatus> work) {
        var transaction = new TransactionTemplate(instance.getBean(PlatformTransactionManager.class));
        transaction.setIsolationLevel(Connection.TRANSACTION_REPEATABLE_READ);
        transaction.executeWithoutResult(work);
    }

    private static void elsewhere(Runnable work) {
        CompletableFuture.runAsync(work, task -> new Thread(task).start()).join();
    }

    @Test
    void a_change_before_the_commit_acts_after_it() {
        var writer = cache(first, "committed");
        var reader = cache(second, "committed");
        var keys = List.of(1, 2, 3, 4);

        inTransaction(first, status -> {
            keys.forEach(this::raise);
            writer.invalidateAll(List.of(1, 2));
            writer.put(3, 1);
            assertThat(writer.refresh(4)).isCompletedWithValue(1);
            assertThat(writer.getAll(keys).values()).containsOnly(1);
            elsewhere(() -> assertThat(List.of(reader, writer))
                    .allSatisfy(cache -> assertThat(cache.getAll(keys).values()).containsOnly(0)));
        });

        assertThat(writer.getIfPresent(3)).isEqualTo(1);
        assertThat(writer.getAll(keys).values()).containsOnly(1);
        assertThat(reader.getAll(keys).values()).containsOnly(1);
    }

    @Test
    void a_rollback_discards_loads_and_puts() {
        var cache = cache(first, "rolled-back");

        inTransaction(first, status -> {
            List.of(5, 6).forEach(this::raise);
            assertThat(cache.get(5)).isEqualTo(1);
            assertThat(cache.getAll(List.of(6))).containsValue(1);
            cache.put(7, 1);
            status.setRollbackOnly();
        });

        assertThat(cache.getAll(List.of(5, 6, 7)).values()).containsOnly(0);
    }

    @Test
    void a_bulk_load_from_an_old_snapshot_stores_only_unchanged_keys() {
        var writer = cache(first, "snapshot");
        var reader = cache(second, "snapshot");

        inTransaction(second, status -> {
            assertThat(reader.get(8)).isZero();
            elsewhere(() -> {
                raise(9);
                writer.invalidate(9);
            });
            assertThat(reader.getAll(List.of(9, 10)).values()).containsOnly(0);
        });

        assertThat(reader.getAllPresent(List.of(8, 9, 10))).containsOnlyKeys(8, 10);
    }

    @Test
    void single_loads_bulk_loads_and_refreshes_follow_the_database() {
        for (var instance : List.of(first, second)) {
            var cache = cache(instance, "followed");
            await("the table is followed").until(() -> cache.get(11).equals(cache.getIfPresent(11)));
            int before = requireNonNull(cache.getAll(List.of(12, 13)).get(12));
            assertThat(cache.refresh(14)).isCompletedWithValue(before);
            loads.set(0);
            assertThat(cache.getAll(List.of(11, 12, 13, 14))).hasSize(4);
            assertThat(loads).hasValue(0);

            store.advance(Duration.ofMinutes(61));
            assertThat(ConcordCaffeine.localSnapshot(cache.asMap())).hasSize(4);
            assertThat(List.of(cache.get(13), cache.get(13))).containsOnly(before);
            assertThat(loads).hasValue(1);

            List.of(11, 12, 13, 14).forEach(this::raise);
            assertThat(cache.getAll(List.of(11, 12, 13, 14)).values()).containsOnly(before + 1);
        }
    }

    @Test
    void the_builder_overrides_the_defaults_and_yields_to_the_properties_of_its_cache() {
        for (var instance : List.of(first, second)) {
            var limited = cache(instance, "limited");
            var lasting = cache(instance, "lasting");
            List.of(limited, lasting)
                    .forEach(cache -> assertThat(cache.getAll(List.of(15, 16, 17, 18, 19, 20)))
                            .hasSize(6));
            assertThat(ConcordCaffeine.localSnapshot(limited.asMap())).hasSize(5);

            store.advance(Duration.ofMinutes(11));

            assertThat(ConcordCaffeine.localSnapshot(limited.asMap())).isEmpty();
            assertThat(ConcordCaffeine.localSnapshot(lasting.asMap())).hasSize(5);
        }
    }

    @Test
    void a_cache_that_is_built_again_starts_empty_and_follows_transactions() {
        var earlier = cache(first, "rebuilt");
        assertThat(earlier.getAll(List.of(19, 20))).hasSize(2);

        var later = cache(first, "rebuilt");
        inTransaction(first, transaction -> {
            later.invalidate(19);
            elsewhere(() -> assertThat(earlier.getIfPresent(19)).isZero());
        });

        assertThat(later.estimatedSize()).isZero();
        assertThat(ConcordCaffeine.localSnapshot(earlier.asMap())).containsOnlyKeys(20);
    }

    @Test
    void the_settings_of_a_cache_that_is_built_after_the_start_cause_no_warning() {
        var log = Logger.getLogger("io.concord.spring.boot.JCacheSettings");
        var warnings = new ArrayList<String>();
        log.setFilter(line -> warnings.add(line.getMessage()));
        try (var instance = start(ShopWithoutEarlyCache.class)) {
            assertThat(cache(instance, "limited").get(20)).isZero();
            assertThat(warnings).isEmpty();
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void plain_spring_builds_a_local_cache_whose_name_has_opened_with_shared_values() {
        var settings = new Properties();
        settings.put("concord.client.endpoints", store.address());
        var manager = ConcordCacheManager.builder(null, settings)
                .initialCacheNames(Set.of("plain"))
                .build();
        manager.afterPropertiesSet();
        try {
            Cache<Integer, Object> cache =
                    SpringCaffeine.of(manager).newBuilder("plain").build();
            var unserializable = new Object();

            cache.putAll(Map.of(1, unserializable, 2, unserializable, 3, unserializable));
            cache.invalidateAll(List.of(1, 2));

            assertThat(cache.getAllPresent(List.of(1, 2, 3))).isEqualTo(Map.of(3, unserializable));
            assertThat(manager.getConcordCaches()).hasSize(1);
            assertThat(manager.worksWithoutCluster()).isTrue();
        } finally {
            manager.destroy();
        }
    }

    @Test
    void a_cache_has_the_meters_of_local_caches() {
        for (var instance : List.of(first, second)) {
            var cache = cache(instance, "metered");

            assertThat(List.of(cache.get(20), cache.get(20))).containsOnly(0);

            var hits =
                    instance.getBean(MeterRegistry.class).get("cache.gets").tags("cache", "metered", "result", "hit");
            assertThat(hits.functionCounter().count()).isEqualTo(1);
            assertThat(instance.getBean(MeterRegistry.class)
                            .get("cache.size")
                            .tag("cache", "early")
                            .gauges())
                    .hasSize(1);
        }
    }
}
