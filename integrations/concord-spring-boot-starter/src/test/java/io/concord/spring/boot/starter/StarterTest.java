package io.concord.spring.boot.starter;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.concord.jcache.ConcordCachingProvider;
import io.concord.spring.ConcordCacheManager;
import javax.cache.Caching;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;

/** Tests an application that depends only on the starter, so it has no health indicators and no meters. */
@Tag("boot-3")
class StarterTest {
    private static final String REGISTRATION = "META-INF/services/javax.cache.spi.CachingProvider";

    @Test
    void an_application_with_the_starter_uses_concord_caches() {
        try (var context = SpringApplication.run(Application.class, "--concord.cache.caches.books.time-to-live=1h")) {
            assertThat(context.getBean(CacheManager.class)).isInstanceOf(ConcordCacheManager.class);
            assertThat(context.getBean(CacheManager.class).getCacheNames()).containsExactly("books");
        }
    }

    @Test
    void the_starter_has_no_dependency_on_health_indicators_and_meters() {
        assertThat(ClassUtils.isPresent("org.springframework.boot.health.contributor.HealthIndicator", null))
                .isFalse();
        assertThat(ClassUtils.isPresent("io.micrometer.core.instrument.MeterRegistry", null))
                .isFalse();
    }

    @Test
    void another_jcache_provider_remains_the_only_registered_one() {
        try (var context = SpringApplication.run(Application.class)) {
            assertThat(Caching.getCachingProvider()).isInstanceOf(CaffeineCachingProvider.class);
            assertThat(context.getBean(CacheManager.class)).isInstanceOf(ConcordCacheManager.class);
        }
    }

    @Test
    void without_another_jcache_provider_spring_boots_jcache_support_uses_concord() {
        var thread = Thread.currentThread();
        var loader = thread.getContextClassLoader();
        thread.setContextClassLoader(new FilteredClassLoader(new ClassPathResource(REGISTRATION)));
        try (var context = SpringApplication.run(
                Application.class, "--spring.cache.type=jcache", "--spring.cache.cache-names=books")) {
            assertThat(context.getBean(javax.cache.CacheManager.class).getCachingProvider())
                    .isInstanceOf(ConcordCachingProvider.class);
        } finally {
            thread.setContextClassLoader(loader);
        }
    }

    @EnableCaching
    @EnableAutoConfiguration
    static class Application {}
}
