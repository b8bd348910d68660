package io.concord.spring.boot;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.ConcordCaches;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.boot.internal.cache.Managers;
import javax.cache.CacheManager;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/**
 * Configures the health indicator {@code concord}. It uses the Concord cache manager, whether auto-configured or the
 * application's own, or else Boot's JCache manager.
 */
@AutoConfiguration(
        after = ConcordAutoConfiguration.class,
        afterName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnClass(
        value = ConcordCacheManager.class,
        name = "org.springframework.boot.health.contributor.HealthIndicator")
@ConditionalOnEnabledHealthIndicator("concord")
@EnableConfigurationProperties(ConcordHealthProperties.class)
public final class ConcordHealthAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSingleCandidate(ConcordCacheManager.class)
    @ConditionalOnMissingBean(name = {"concordHealthIndicator", "concordHealthContributor"})
    static class OfAdapter {
        @Bean
        ConcordHealthIndicator concordHealthContributor(
                ConfigurableListableBeanFactory beans, ConcordHealthProperties properties) {
            return Managers.unique(beans)
                    .map(manager -> new ConcordHealthIndicator(
                            manager.getCacheManager().unwrap(ConcordCaches.class),
                            properties.timeout(),
                            () -> manager.worksWithoutCluster() && !ClientUsers.hasSessions(beans)))
                    .orElseGet(() -> new ConcordHealthIndicator(null, properties.timeout(), () -> true));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(
            value = ConcordCacheManager.class,
            name = {"concordHealthIndicator", "concordHealthContributor"})
    @ConditionalOnProperty(name = "spring.cache.type", havingValue = "jcache")
    @ConditionalOnSingleCandidate(CacheManager.class)
    @Conditional(OnConcordProvider.class)
    static class OfJCache {
        /** Returns an indicator that always reports UNKNOWN if the application created the manager with another provider. */
        @Bean
        HealthIndicator concordHealthContributor(
                CacheManager manager, ConfigurableListableBeanFactory beans, ConcordHealthProperties properties) {
            if (!(manager.getCachingProvider() instanceof ConcordCachingProvider)) {
                return () -> Health.unknown().build();
            }
            var caches = manager.unwrap(ConcordCaches.class);
            return new ConcordHealthIndicator(
                    caches,
                    properties.timeout(),
                    () -> caches.worksWithoutCluster() && !ClientUsers.hasSessions(beans));
        }
    }
}
