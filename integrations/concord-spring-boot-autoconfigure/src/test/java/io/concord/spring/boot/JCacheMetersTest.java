package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.spring.ConcordCacheManager;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** JHipster creates its caches through JCache, as Hibernate does, and groups their meters by the tag {@code name}. */
@ConcordTest
@Tag("boot-3")
class JCacheMetersTest {
    private final ApplicationContextRunner application = Applications.withCaching()
            .withBean(SimpleMeterRegistry.class)
            .with(Moved.JCACHE_MANAGER_CUSTOMIZER.bean("caches", arguments -> {
                Stream.of("usersByLogin", "shop.User")
                        .forEach(name -> ((CacheManager) arguments[0]).createCache(name, new MutableConfiguration<>()));
                return null;
            }));

    private static Map<String, Double> hits(ApplicationContext context) {
        return context.getBean(MeterRegistry.class).find("cache.gets").tag("result", "hit").functionCounters().stream()
                .collect(Collectors.toMap(counter -> counter.getId().getTag("name"), FunctionCounter::count));
    }

    private static void hit(Cache<Object, Object> cache) {
        cache.put("alice", 1);
        cache.get("alice");
    }

    @Test
    void the_caches_of_a_customizer_show_their_hits() {
        application.run(context -> {
            assertThat(hits(context)).containsOnlyKeys("usersByLogin", "shop.User");

            var users = Objects.requireNonNull(
                    context.getBean(ConcordCacheManager.class).getCache("usersByLogin"));
            users.put("alice", 1);
            users.get("alice");
            hit(context.getBean(CacheManager.class).getCache("shop.User"));

            assertThat(hits(context)).isEqualTo(Map.of("usersByLogin", 1.0, "shop.User", 1.0));
            assertThat(context.getBean(MeterRegistry.class)
                            .find("cache.wrong.hits")
                            .meters())
                    .hasSize(1);
        });
    }

    @ParameterizedTest
    @CsvSource({"true,1", "false,0"})
    void the_setting_for_statistics_reaches_each_cache(boolean isEnabled, double expected) {
        application
                .withPropertyValues("concord.cache.enable-statistics=" + isEnabled)
                .run(context -> {
                    var caches = context.getBean(CacheManager.class);

                    hit(caches.getCache("shop.User"));
                    hit(caches.createCache("queries", new MutableConfiguration<>()));

                    assertThat(hits(context))
                            .containsEntry("shop.User", expected)
                            .containsEntry("queries", expected);
                });
    }
}
