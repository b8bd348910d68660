package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.ConcordCacheManager;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Tag("boot-3")
class HealthTest {
    /** No server listens on port 1. */
    private static final ApplicationContextRunner NOBODY =
            Applications.withCaching().withPropertyValues("concord.client.endpoints=concord+http://127.0.0.1:1/");

    @ParameterizedTest
    @CsvSource({
        "defaults.max-entries=5, UP",
        "caches.books.on-unavailable=stale, UP",
        "caches.books.on-unavailable=fail, DOWN",
        "caches.books.values=shared, DOWN"
    })
    @SuppressWarnings("try")
    void local_values_stay_up_in_an_outage_unless_a_cache_needs_the_cluster(String setting, String status) {
        try (var store = EmbeddedConcord.start();
                var outage = store.makeUnavailable()) {
            Applications.withCaching()
                    .withPropertyValues(
                            "concord.client.endpoints=" + store.address(),
                            "concord.client.timeout-millis=100",
                            "concord.cache.defaults.values=local",
                            "concord.cache." + setting)
                    .run(context -> {
                        var health = health(context);

                        assertThat(status(health)).isEqualTo(status);
                        assertThat(error(health)).isNotEmpty();
                    });
        }
    }

    @Test
    void a_cluster_that_answers_is_reported_as_up() {
        try (var store = EmbeddedConcord.start()) {
            Applications.withCaching()
                    .withPropertyValues("concord.client.endpoints=" + store.address())
                    .run(context -> assertThat(status(health(context))).isEqualTo("UP"));
        }
    }

    @Test
    void an_unavailable_cluster_is_reported_as_down_with_the_reason() {
        NOBODY.withPropertyValues("concord.client.timeout-millis=200").run(context -> {
            var health = health(context);

            assertThat(status(health)).isEqualTo("DOWN");
            assertThat(error(health)).contains("127.0.0.1:1");
        });
    }

    @Test
    void a_health_check_waits_no_longer_than_its_timeout() {
        NOBODY.withPropertyValues("concord.client.timeout-millis=60000", "concord.health.timeout=10ms")
                .run(context -> {
                    var health = health(context);

                    assertThat(status(health)).isEqualTo("DOWN");
                    assertThat(error(health)).isEqualTo("no answer within 10 ms");
                });
    }

    @Test
    void a_health_check_waits_two_seconds_by_default() {
        NOBODY.run(context -> assertThat(
                        context.getBean(ConcordHealthProperties.class).timeout())
                .isEqualTo(Duration.ofSeconds(2)));
    }

    @Test
    void a_timeout_of_zero_stops_the_startup() {
        NOBODY.withPropertyValues("concord.health.timeout=0s")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidConfigurationPropertyValueException.class)
                        .hasMessageContaining("concord.health.timeout"));
    }

    @Test
    void a_cache_manager_created_by_the_application_has_a_health_indicator() {
        Applications.withoutCaching()
                .withBean(
                        ConcordCacheManager.class,
                        () -> ConcordCacheManager.builder().build())
                .run(context -> assertThat(context).hasBean("concordHealthContributor"));
    }

    @Test
    void the_jcache_manager_of_spring_boot_has_a_health_indicator() {
        NOBODY.withPropertyValues("spring.cache.type=jcache", "concord.client.timeout-millis=200")
                .run(context -> assertThat(error(health(context))).contains("127.0.0.1:1"));
    }

    @Test
    void the_health_of_another_jcache_provider_is_unknown() {
        NOBODY.withPropertyValues("spring.cache.type=jcache")
                .withBean("jcacheManager", CacheManager.class, HealthTest::ofAnotherProvider)
                .run(context -> assertThat(status(health(context))).isEqualTo("UNKNOWN"));
    }

    private static CacheManager ofAnotherProvider() {
        return (CacheManager) Proxy.newProxyInstance(
                HealthTest.class.getClassLoader(),
                new Class<?>[] {CacheManager.class},
                (proxy, method, arguments) -> method.getReturnType() == Iterable.class ? List.of() : null);
    }

    @Test
    void the_indicator_can_be_disabled() {
        NOBODY.withPropertyValues("management.health.concord.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(Moved.HEALTH_INDICATOR.type()));
    }

    @Test
    void the_indicator_is_disabled_together_with_all_others() {
        NOBODY.withPropertyValues("management.health.defaults.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean(Moved.HEALTH_INDICATOR.type()));
    }

    @Test
    void there_is_no_indicator_without_a_cache_manager() {
        Applications.withoutCaching()
                .run(context -> assertThat(context).doesNotHaveBean(Moved.HEALTH_INDICATOR.type()));
    }

    @Test
    void an_indicator_of_the_application_replaces_concords() {
        NOBODY.with(Moved.HEALTH_INDICATOR.bean("concordHealthIndicator", arguments -> null))
                .run(context -> assertThat(context)
                        .hasSingleBean(Moved.HEALTH_INDICATOR.type())
                        .doesNotHaveBean("concordHealthContributor"));
    }

    @Test
    void an_application_without_actuator_starts() {
        NOBODY.withClassLoader(new FilteredClassLoader(Moved.HEALTH_INDICATOR.type()))
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(ConcordCacheManager.class)
                        .doesNotHaveBean("concordHealthContributor"));
    }

    private static Object health(AssertableApplicationContext context) {
        var type = Moved.HEALTH_INDICATOR.type();
        return Objects.requireNonNull(Boot3.call(type, context.getBean("concordHealthContributor", type), "health"));
    }

    private static String status(Object health) {
        return String.valueOf(Boot3.call(health.getClass(), health, "getStatus"));
    }

    private static String error(Object health) {
        var details = (Map<?, ?>) Objects.requireNonNull(Boot3.call(health.getClass(), health, "getDetails"));
        return String.valueOf(details.get("error"));
    }
}
