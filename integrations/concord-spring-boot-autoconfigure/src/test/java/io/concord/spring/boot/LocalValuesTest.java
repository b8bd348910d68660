package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.cache.CacheManager;

@ConcordTest
class LocalValuesTest {
    /** A timeout would count as an outage, and turn a hit into a miss. */
    private static final String PATIENT = "concord.client.timeout-millis=60000";

    @ParameterizedTest
    @CsvSource({
        "concord.cache.defaults.values=local, spring.cache.type=jcache",
        "concord.client.values=local, concord.cache.defaults.values=shared",
        "concord.cache.caches.newBooks.values=local, concord.client.values=shared",
        "concord.client.caches.newBooks.values=LOCAL, concord.cache.caches.newBooks.values=shared"
    })
    void the_first_property_makes_values_local(String first, String second) {
        Applications.withCaching()
                .withPropertyValues(PATIENT, first, second, "spring.cache.cache-names=newBooks")
                .run(context -> {
                    var cache = Objects.requireNonNull(
                            context.getBean(CacheManager.class).getCache("newBooks"));

                    assertThat(cache.get(7, Object::new)).isSameAs(cache.get(7, Object::new));
                });
    }

    @Test
    void meters_count_local_values() {
        Applications.withCaching()
                .withBean(SimpleMeterRegistry.class)
                .withPropertyValues(
                        PATIENT,
                        "concord.cache.defaults.values=local",
                        "concord.cache.defaults.max-entries=2",
                        "concord.cache.enable-statistics=true")
                .run(context -> {
                    var cache = Objects.requireNonNull(
                            context.getBean(CacheManager.class).getCache("books"));
                    var meters = context.getBean(SimpleMeterRegistry.class);

                    var hits = new AtomicInteger();
                    cache.get(1, Object::new);
                    // Hits need a request until the first lease arrives.
                    await().atMost(Duration.ofSeconds(30)).until(() -> {
                        cache.get(1, Object::new);
                        hits.incrementAndGet();
                        return meters.get("cache.local.hits").functionCounter().count() > 0;
                    });
                    List.of(2, 3).forEach(key -> cache.get(key, Object::new));

                    assertThat(meters.get("cache.size").gauge().value()).isEqualTo(2);
                    assertThat(List.of("hit", "miss"))
                            .map(result -> meters.get("cache.gets")
                                    .tag("result", result)
                                    .functionCounter()
                                    .count())
                            .containsExactly(hits.doubleValue(), 3.0);
                    assertThat(List.of("puts", "evictions", "local.hits", "stale.hits"))
                            .map(name -> meters.get("cache." + name)
                                    .functionCounter()
                                    .count())
                            .containsExactly(3.0, 1.0, 1.0, 0.0);

                    cache.clear();

                    assertThat(List.of("size", "cleared", "ambiguous-key"))
                            .map(reason -> meters.get("cache.local.drops")
                                    .tag("reason", reason)
                                    .functionCounter()
                                    .count())
                            .containsExactly(1.0, 2.0, 0.0);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "client.values=near, shared or local",
        "client.caches.books.on-unavailable=old, miss or stale",
        "cache.defaults.values=near, concord.cache.defaults.values",
        "cache.defaults.on-incompatible-value=stale, fail or miss"
    })
    void an_invalid_value_stops_the_start(String property, String message) {
        Applications.withCaching()
                .withPropertyValues("concord." + property)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
    }
}
