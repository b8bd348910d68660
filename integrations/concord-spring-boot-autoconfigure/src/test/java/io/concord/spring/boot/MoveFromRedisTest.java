package io.concord.spring.boot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.embedded.ConcordTest;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.util.unit.DataSize;

/** The lines that {@code docs/caches/move-caches.md} offers to a team from Redis. */
@ConcordTest
class MoveFromRedisTest {
    private static final ApplicationContextRunner APPLICATION = Applications.withCaching()
            .withUserConfiguration(OwnPackage.class)
            .withPropertyValues("concord.cache.preset=shared", "spring.cache.redis.time-to-live=1h");

    /** The starter adds this package to the serial filter. */
    @AutoConfigurationPackage
    static class OwnPackage {}

    @Test
    void the_open_filter_lets_another_instance_read_a_class_of_a_library() {
        var quota = DataSize.ofMegabytes(7);
        APPLICATION.run(
                context -> assertThatThrownBy(() -> cache(context, "quotas").put("alice", quota))
                        .hasMessageContaining("serial-filter"));
        var open = APPLICATION.withPropertyValues("concord.client.serial-filter=*");

        open.run(writer -> cache(writer, "quotas").put("alice", quota));

        open.run(reader ->
                assertThat(cache(reader, "quotas").get("alice", DataSize.class)).isEqualTo(quota));
    }

    @ParameterizedTest
    @CsvSource({
        "rows, concord.cache.defaults.max-entries=100, concord.cache.caches.rows",
        "myRows, concord.cache.caches.myRows.max-size=100KB, concord.cache.caches.myRows",
        "shop.rows, concord.cache.defaults.max-entries=100, concord.cache.caches[shop.rows]",
        "shop/rows, concord.client.caches[shop/rows].max-entries=100, concord.client.caches[shop/rows]",
        "rows, concord.cache.caches.rows.preset=shared concord.cache.defaults.max-entries=100, concord.cache.caches.rows",
        "rows, concord.client.cache-prefix=shop. concord.cache.defaults.max-entries=100, concord.cache.caches.rows",
        "rows, concord.client.caches.rows.evictable=false concord.cache.defaults.max-entries=100, concord.client.caches.rows"
    })
    void a_full_cache_names_the_property_that_lets_all_puts_succeed(String name, String settings, String prefix) {
        var limited = APPLICATION.withPropertyValues(settings.split(" ", -1));
        var advice = prefix + ".evictable=true";

        limited.run(context -> assertThatThrownBy(() -> saveRows(cache(context, name)))
                .hasMessageContaining("set " + advice)
                .message()
                .doesNotContainPattern("time.to.live"));

        limited.withPropertyValues(advice)
                .run(context -> assertThatNoException().isThrownBy(() -> saveRows(cache(context, name))));
    }

    private static void saveRows(Cache cache) {
        IntStream.range(0, 150).forEach(id -> cache.put(id, "x".repeat(1000)));
    }

    private static Cache cache(ApplicationContext context, String name) {
        return requireNonNull(context.getBean(CacheManager.class).getCache(name));
    }
}
