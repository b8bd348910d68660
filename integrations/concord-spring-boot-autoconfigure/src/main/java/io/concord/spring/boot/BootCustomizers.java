package io.concord.spring.boot;

import io.concord.spring.ConcordCacheManager;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.cache.autoconfigure.CacheProperties;
import org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.util.LambdaSafe;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Applies the application's beans of {@code JCacheManagerCustomizer} and {@code CacheManagerCustomizer}, in this order. The manager
 * uses caches that the former create, with their settings.
 */
interface BootCustomizers {
    void customize(ConcordCacheManager manager);

    /** The caches of a customizer count unless the property is false. JHipster shows their hits, and has no setting for that. */
    private static void enableStatistics(ConcordCacheManager manager, Environment environment) {
        if (!StarterSettings.disablesStatistics(environment)) {
            var caches = manager.getCacheManager();
            caches.getCacheNames().forEach(name -> caches.enableStatistics(name, true));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(CacheManagerCustomizers.class)
    @ConditionalOnMissingClass(Boot3.CACHE_AUTO_CONFIGURATION)
    @EnableConfigurationProperties(CacheProperties.class)
    class OfBoot4 {
        /** Replaces the bean of Boot's own cache configuration, which is missing if there is a cache manager. */
        @Bean
        @ConditionalOnMissingBean
        CacheManagerCustomizers cacheManagerCustomizers(ObjectProvider<CacheManagerCustomizer<?>> customizers) {
            return new CacheManagerCustomizers(customizers.orderedStream().toList());
        }

        @Bean
        BootCustomizers concordBootCustomizers(
                ObjectProvider<JCacheManagerCustomizer> ofJCache,
                CacheManagerCustomizers customizers,
                Environment environment) {
            return manager -> {
                ofJCache.orderedStream().forEach(customizer -> customizer.customize(manager.getCacheManager()));
                enableStatistics(manager, environment);
                customizers.customize(manager);
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Boot3.CACHE_MANAGER_CUSTOMIZER)
    class OfBoot3 {
        @Bean
        BootCustomizers concordBootCustomizers(BeanFactory beans, Environment environment) {
            return manager -> {
                apply(beans, Boot3.type(Boot3.JCACHE_MANAGER_CUSTOMIZER), manager.getCacheManager());
                enableStatistics(manager, environment);
                apply(beans, Boot3.type(Boot3.CACHE_MANAGER_CUSTOMIZER), manager);
            };
        }

        /** Skips the customizers for other types of managers. */
        private static <C> void apply(BeanFactory beans, Class<C> type, Object manager) {
            var customizers = beans.getBeanProvider(type).orderedStream().toList();
            if (type.getTypeParameters().length == 0) {
                customizers.forEach(customizer -> Boot3.call(type, customizer, "customize", manager));
            } else {
                LambdaSafe.callbacks(type, customizers, manager)
                        .invoke(customizer -> Boot3.call(type, customizer, "customize", manager));
            }
        }
    }
}
