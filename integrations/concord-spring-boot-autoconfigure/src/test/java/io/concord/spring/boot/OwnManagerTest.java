package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordSpringCache;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

/** An application keeps its own cache manager, and puts Concord behind it. */
@ConcordTest
@Tag("boot-3")
class OwnManagerTest {
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "acme");

    private final ApplicationContextRunner application = Applications.withCaching()
            .withBean(SimpleMeterRegistry.class)
            .withBean(Roles.class)
            .withPropertyValues(
                    "concord.client.timeout-millis=30000",
                    "concord.cache.defaults.values=local",
                    "concord.cache.defaults.time-to-live=1h");

    static class Roles {
        @Cacheable(cacheNames = "roles", key = "#p0")
        public String of(String user, String stored) {
            return stored;
        }

        @CacheEvict("roles")
        public void change(String user) {}

        @Cacheable(cacheNames = "files", cacheManager = "fileCaches", key = "#p0")
        public String file(String name, String stored) {
            return stored;
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Tenants {
        @Bean
        CacheManager cacheManager(ConcordCacheManager concord) {
            return new CacheManager() {
                @Override
                public @Nullable Cache getCache(String name) {
                    return concord.getCache(name + ":" + TENANT.get());
                }

                @Override
                public Collection<String> getCacheNames() {
                    return List.of();
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Wrapper {
        @Bean
        CacheManager cacheManager(ConcordCacheManager concord) {
            return new TransactionAwareCacheManagerProxy(concord);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class SecondManager {
        @Bean(defaultCandidate = false)
        CacheManager fileCaches() {
            return new ConcurrentMapCacheManager();
        }
    }

    @AfterEach
    void leaveTenant() {
        TENANT.remove();
    }

    private static Roles loaded(ApplicationContext instance, String role) {
        var roles = instance.getBean(Roles.class);
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .until(() -> roles.of("alice", role).equals(roles.of("alice", role + "?")));
        return roles;
    }

    @ParameterizedTest
    @ValueSource(classes = {Tenants.class, Wrapper.class, SecondManager.class})
    void it_gets_the_promise_the_settings_health_and_meters(Class<?> own) {
        var runner = application.withUserConfiguration(own);
        runner.run(one -> runner.run(other -> {
            var reader = loaded(other, "reader");

            one.getBean(Roles.class).change("alice");

            assertThat(reader.of("alice", "admin")).isEqualTo("admin");
            assertThat(other.getBean(ConcordCacheManager.class).getConcordCaches())
                    .singleElement()
                    .matches(ConcordSpringCache::isLocal);
            assertThat(other).hasBean("concordHealthContributor");
            assertThat(other.getBean(MeterRegistry.class)
                            .get("cache.local.hits")
                            .functionCounter()
                            .count())
                    .isPositive();
        }));
    }

    @Test
    void tenants_stay_apart_and_a_pattern_reaches_all_of_them() {
        application
                .withUserConfiguration(Tenants.class)
                .withPropertyValues(
                        "spring.cache.cache-names=roles:acme",
                        "concord.cache.caches.roles*.time-to-live=5m",
                        "concord.cache.caches.*globex.tags=new")
                .run(instance -> {
                    var roles = loaded(instance, "reader");
                    TENANT.set("globex");
                    loaded(instance, "admin").change("alice");
                    TENANT.remove();

                    assertThat(roles.of("alice", "unknown")).startsWith("reader");
                    assertThat(instance.getBean(ConcordCacheManager.class).getConcordCaches())
                            .map(cache -> cache.getName() + " "
                                    + cache.getSettings().timeToLive().orElseThrow() + " "
                                    + cache.getSettings().tags())
                            .containsExactlyInAnyOrder("roles:acme PT5M []", "roles:globex PT5M [new]");
                });
    }

    @Configuration(proxyBeanMethods = false)
    static class InDevelopment {
        @Autowired(required = false)
        @Nullable ConcordCacheManager optional;

        @Bean
        @Profile("production")
        CacheManager inProduction(ConcordCacheManager concord) {
            return concord;
        }

        @Bean
        CacheManager cacheManager() {
            return new ConcurrentMapCacheManager();
        }
    }

    @Test
    void an_injection_that_is_optional_or_inactive_creates_no_manager() {
        application
                .withUserConfiguration(InDevelopment.class)
                .run(instance -> assertThat(instance).hasSingleBean(CacheManager.class));
    }

    @Test
    void the_second_manager_keeps_its_caches() {
        application.withUserConfiguration(SecondManager.class).run(instance -> {
            instance.getBean(Roles.class).file("logo", "old");

            assertThat(instance.getBean(Roles.class).file("logo", "new")).isEqualTo("old");
            assertThat(instance.getBean(ConcordCacheManager.class).getCacheNames())
                    .isEmpty();
        });
    }

    @Test
    void a_weigher_comes_from_a_customizer() {
        application
                .withUserConfiguration(Weights.class)
                .withPropertyValues("concord.cache.caches.pages.max-size=10")
                .run(instance -> {
                    var pages = Objects.requireNonNull(
                            instance.getBean(CacheManager.class).getCache("pages"));
                    pages.put("short", "ten chars.");
                    pages.put("long", "eleven chars");

                    assertThat(pages.get("short")).isNotNull();
                    assertThat(pages.get("long")).isNull();
                });
    }

    @Configuration(proxyBeanMethods = false)
    static class Weights {
        @Bean
        ConcordCacheManagerBuilderCustomizer weights() {
            return builder -> builder.weigher("pages", (String url, String page) -> page.length());
        }
    }
}
