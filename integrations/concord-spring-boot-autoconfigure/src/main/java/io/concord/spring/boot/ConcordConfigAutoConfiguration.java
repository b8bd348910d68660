package io.concord.spring.boot;

import io.concord.spring.boot.internal.config.ConfigBootstrap;
import io.concord.spring.boot.internal.config.ImportedConfigs;
import io.concord.spring.boot.internal.refresh.ConfigBeans;
import io.concord.spring.boot.internal.refresh.ConfigRebinder;
import io.concord.spring.boot.internal.refresh.ConfigRefresh;
import io.concord.spring.boot.internal.refresh.ConfigScope;
import io.concord.spring.boot.internal.refresh.ConfigUsers;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration.RefreshProperties;
import org.springframework.cloud.context.properties.ConfigurationPropertiesBeans;
import org.springframework.cloud.context.properties.ConfigurationPropertiesRebinder;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.util.ClassUtils;

/** Passes changes of an imported configuration on to the application, and shows its revision. */
@AutoConfiguration(
        beforeName = "org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration")
@ImportRuntimeHints(ConfigBootstrap.class)
@ConditionalOnBean(ImportedConfigs.class)
@EnableConfigurationProperties(ConcordConfigProperties.class)
public final class ConcordConfigAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RefreshScope.class)
    static class OfSpringCloud {
        @Bean
        static ConfigUsers concordConfigUsers(ImportedConfigs configs, ConfigurableApplicationContext context) {
            var users = new ConfigUsers(
                    context,
                    ConcordConfigProperties.of(context.getEnvironment()).lateReads());
            configs.observeReads(users::noteRead);
            ConfigScope.install(context.getBeanFactory());
            return users;
        }

        @Bean
        ConfigRefresh concordConfigRefresh(
                ConfigurableApplicationContext context, ImportedConfigs configs, ConfigUsers users) {
            return new ConfigRefresh(context, configs, users);
        }
    }

    /** An application with a rebinder of its own keeps it. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(RefreshScope.class)
    @ConditionalOnMissingBean(value = ConfigurationPropertiesRebinder.class, search = SearchStrategy.CURRENT)
    static class OfRebinder {
        @Bean
        static ConfigBeans concordConfigBeans(ConfigurableApplicationContext context) {
            return new ConfigBeans(
                    context,
                    ConcordConfigProperties.of(context.getEnvironment()).proxyBeans());
        }

        @Bean
        ConfigurationPropertiesRebinder configurationPropertiesRebinder(
                ConfigBeans own,
                ObjectProvider<ConfigurationPropertiesBeans> all,
                ObjectProvider<RefreshProperties> settings) {
            var beans = all.getIfAvailable(ConfigurationPropertiesBeans::new);
            boolean takesSettings = ClassUtils.hasConstructor(
                    ConfigurationPropertiesRebinder.class, ConfigurationPropertiesBeans.class, RefreshProperties.class);
            return takesSettings
                    ? new ConfigRebinder(own, beans, settings.getIfAvailable(RefreshProperties::new))
                    : new ConfigRebinder(own, beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(InfoContributor.class)
    static class OfActuator {
        @Bean
        InfoContributor concordConfigInfo(ImportedConfigs configs) {
            return info -> info.withDetail("concordConfig", configs.states());
        }
    }
}
