package io.concord.spring.boot;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.ConcordCaches;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.boot.internal.cache.Managers;
import java.lang.System.Logger.Level;
import java.util.Objects;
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
    private static final System.Logger LOG = System.getLogger(Boot3HealthAutoConfiguration.class.getName());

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
        return new Boot3.Implementation(Boot3.type(Boot3.HEALTH_INDICATOR), arguments -> {
            var builder = manager.get().map(found -> check(found, beans)).orElseGet(() -> builder("unknown"));
            return Boot3.call(builder.getClass(), builder, "build");
        });
    }

    private static Object check(CacheManager manager, ConfigurableListableBeanFactory beans) {
        if (!(manager.getCachingProvider() instanceof ConcordCachingProvider)) {
            return builder("unknown");
        }
        var caches = manager.unwrap(ConcordCaches.class);
        var spring = Managers.unique(beans).orElse(null);
        var ping = ClusterPing.of(
                caches,
                beans.getBean(ConcordHealthProperties.class).timeout(),
                spring == null ? caches.worksWithoutCluster() : spring.worksWithoutCluster());
        if (ping.error() == null) {
            return builder("up");
        }
        if (ping.cause() != null) {
            LOG.log(Level.WARNING, ClusterPing.FAILED, ping.cause());
        }
        var health = builder(ping.isUp() ? "up" : "down");
        Boot3.call(health.getClass(), health, "withDetail", "error", ping.error());
        return health;
    }

    private static Object builder(String status) {
        return Objects.requireNonNull(Boot3.call(Boot3.type(Boot3.HEALTH), null, status));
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
