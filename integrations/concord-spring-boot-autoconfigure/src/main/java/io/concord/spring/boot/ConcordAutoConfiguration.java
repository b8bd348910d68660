package io.concord.spring.boot;

import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordCacheManagerBuilder;
import io.concord.spring.boot.internal.cache.Managers;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;

/**
 * Configures a {@link ConcordCacheManager} if the application has enabled caching, and does not set {@code spring.cache.type}. An
 * application with a cache manager or cache resolver of its own gets one only if it injects it. Runs before Boot's own cache
 * configuration, which then backs off.
 */
@AutoConfiguration(
        beforeName = {
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration",
            Boot3.CACHE_AUTO_CONFIGURATION
        },
        after = ConcordConnectionAutoConfiguration.class)
@ConditionalOnClass({CacheManager.class, ConcordCacheManager.class})
@ConditionalOnBean(CacheAspectSupport.class)
@Conditional({OnUnsetCacheType.class, OnManagerWanted.class})
@EnableConfigurationProperties(ConcordCacheProperties.class)
@Import({BootCustomizers.OfBoot4.class, BootCustomizers.OfBoot3.class})
public final class ConcordAutoConfiguration {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor concordNeverAdvisor() {
        return NeverHandler::new;
    }

    @Bean
    ConcordCacheManagerBuilder concordCacheManagerBuilder(
            ClientConnection connection,
            ConcordCacheProperties properties,
            Environment environment,
            ResourceLoader resources) {
        return builder(connection, properties, environment, resources);
    }

    private static ConcordCacheManagerBuilder builder(
            ClientConnection connection,
            ConcordCacheProperties properties,
            Environment environment,
            ResourceLoader resources) {
        var builder = ConcordCacheManager.builder(null, connection.ofCaches());
        var names = Binder.get(environment).bind("spring.cache.cache-names", Bindable.listOf(String.class));
        var named = CacheNames.needBrackets(environment) ? ConcordCacheProperties.in(environment) : properties;
        named.applyTo(builder, names.orElseGet(List::of), environment);
        var loader = resources.getClassLoader();
        return loader == null ? builder : builder.classLoader(loader);
    }

    @Bean
    @ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
    ConcordCacheManager cacheManager(
            ConcordCacheManagerBuilder builder,
            ObjectProvider<ConcordCacheManagerBuilderCustomizer> builderCustomizers,
            ObjectProvider<BootCustomizers> customizers) {
        return build(builder, builderCustomizers, customizers);
    }

    private static ConcordCacheManager build(
            ConcordCacheManagerBuilder builder,
            ObjectProvider<ConcordCacheManagerBuilderCustomizer> builderCustomizers,
            ObjectProvider<BootCustomizers> customizers) {
        builderCustomizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        var manager = builder.build();
        customizers.ifAvailable(boot -> boot.customize(manager));
        return manager;
    }

    /** The manager behind the application's own, which stays the one of {@code @Cacheable}. */
    @Bean
    @Fallback
    @ConditionalOnMissingBean
    ConcordCacheManager concordCacheManager(
            ConcordCacheManagerBuilder builder,
            ObjectProvider<ConcordCacheManagerBuilderCustomizer> builderCustomizers,
            ObjectProvider<BootCustomizers> customizers) {
        return cacheManager(builder, builderCustomizers, customizers);
    }

    /** Builds a manager that is no bean, also if the conditions of this class do not hold. */
    static ConcordCacheManager spareManager(ApplicationContext context, ClientConnection connection) {
        var environment = context.getEnvironment();
        return build(
                context.getBeanProvider(ConcordCacheManagerBuilder.class)
                        .getIfAvailable(() ->
                                builder(connection, ConcordCacheProperties.in(environment), environment, context)),
                context.getBeanProvider(ConcordCacheManagerBuilderCustomizer.class),
                context.getBeanProvider(BootCustomizers.class));
    }

    /** The manager behind Spring's caches, which closes it. */
    @Bean(destroyMethod = "")
    @Lazy
    @ConditionalOnMissingBean
    javax.cache.CacheManager concordJCacheManager(Managers managers) {
        return managers.real().getCacheManager();
    }
}
