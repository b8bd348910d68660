package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.spring.ConcordCacheManager;
import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Tag("boot-3")
class ConditionsTest {
    @Test
    void an_application_with_caching_gets_a_concord_cache_manager() {
        Applications.withCaching()
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(CacheManager.class)
                        .hasSingleBean(ConcordCacheManager.class));
    }

    @Test
    void an_application_without_caching_gets_no_cache_manager() {
        Applications.withoutCaching()
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .doesNotHaveBean(CacheManager.class)
                        .doesNotHaveBean(CacheAspectSupport.class));
    }

    @Test
    void a_cache_manager_of_the_application_replaces_concords() {
        Applications.withCaching()
                .withBean(ConcurrentMapCacheManager.class)
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(CacheManager.class)
                        .doesNotHaveBean(ConcordCacheManager.class));
    }

    @Test
    void an_application_with_a_cache_resolver_gets_no_cache_manager() {
        Applications.withoutCaching()
                .withUserConfiguration(ByResolver.class)
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(CacheAspectSupport.class)
                        .doesNotHaveBean(CacheManager.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "simple", "SIMPLE", "jcache"})
    void a_cache_type_of_spring_boot_disables_concords_cache_manager(String type) {
        Applications.withCaching()
                .withPropertyValues("spring.cache.type=" + type)
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(CacheManager.class)
                        .doesNotHaveBean(ConcordCacheManager.class));
    }

    @Test
    void an_empty_cache_type_counts_as_not_set() {
        Applications.withCaching()
                .withPropertyValues("spring.cache.type=")
                .run(context -> assertThat(context).hasSingleBean(ConcordCacheManager.class));
    }

    @Test
    void without_the_adapter_spring_boot_chooses_the_cache_manager() {
        Applications.withCaching()
                .withClassLoader(new FilteredClassLoader(ConcordCacheManager.class))
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .getBean(CacheManager.class)
                        .isInstanceOf(JCacheCacheManager.class));
    }

    @Test
    void cache_manager_customizers_of_spring_boot_are_applied() {
        var seen = new ArrayList<>();

        Applications.withCaching()
                .with(Moved.CACHE_MANAGER_CUSTOMIZER.bean("witness", arguments -> seen.add(arguments[0])))
                .run(context -> assertThat(seen).containsExactly(context.getBean(ConcordCacheManager.class)));
    }

    @EnableCaching
    @Configuration(proxyBeanMethods = false)
    static class ByResolver implements CachingConfigurer {
        @Bean
        @Override
        public CacheResolver cacheResolver() {
            return new SimpleCacheResolver(new ConcurrentMapCacheManager());
        }
    }
}
