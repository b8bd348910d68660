package io.concord.spring.boot;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.ConcordCaches;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.boot.internal.cache.Managers;
import java.util.Optional;
import java.util.function.Supplier;
import javax.cache.CacheManager;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Configures the health indicator of {@link ConcordHealthAutoConfiguration} in Spring Boot 3. */
@AutoConfiguration(after = ConcordAutoConfiguration.class, afterName = Boot3.CACHE_AUTO_CONFIGURATION)
@ConditionalOnClass(value = ConcordCacheManager.class, name = Boot3.HEALTH_INDICATOR)
@Conditional(Boot3HealthAutoConfiguration.OnEnabled.class)
@EnableConfigurationProperties(ConcordHealthProperties.class)
final class Boot3HealthAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnSingleCandidate(ConcordCacheManager.class)
    @ConditionalOnMissingBean(name = {"concordHealthIndicator", "concordHealthContributor"})
    static class OfAdapter {
        @Bean
        Boot3.Implementation concordHealthContributor(ConfigurableListableBeanFactory beans) {
            return indicator(beans, () -> Managers.unique(beans).map(ConcordCacheManager::getCacheManager));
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
        @Bean
        Boot3.Implementation concordHealthContributor(ConfigurableListableBeanFactory beans) {
            return indicator(beans, () -> Optional.of(beans.getBean(CacheManager.class)));
        }
    }

    /** Looks up the other beans at each check, because Spring creates a factory bean before its post-processors. */
    private static Boot3.Implementation indicator(
            ConfigurableListableBeanFactory beans, Supplier<Optional<CacheManager>> manager) {
        return Boot3.healthIndicator(() -> manager.get()
                .filter(found -> found.getCachingProvider() instanceof ConcordCachingProvider)
                .map(found -> ping(found.unwrap(ConcordCaches.class), beans)));
    }

    private static ClusterPing ping(ConcordCaches caches, ConfigurableListableBeanFactory beans) {
        boolean optional = Managers.unique(beans)
                .map(ConcordCacheManager::worksWithoutCluster)
                .orElseGet(caches::worksWithoutCluster);
        return ClusterPing.of(
                caches,
                beans.getBean(ConcordHealthProperties.class).timeout(),
                optional && !ClientUsers.hasSessions(beans));
    }

    static final class OnEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            var environment = context.getEnvironment();
            return environment.getProperty(
                    "management.health.concord.enabled",
                    Boolean.class,
                    environment.getProperty("management.health.defaults.enabled", Boolean.class, true));
        }
    }
}
