package io.concord.spring.boot;

import io.concord.client.Concord;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Configures the health indicator {@code concord} for an application that has sessions or locks, but no cache manager. Discovery
 * alone gets none: it works during an outage, and a load balancer that checks the health would then drop all instances.
 */
@AutoConfiguration(
        after = {ConcordHealthAutoConfiguration.class, Boot3HealthAutoConfiguration.class},
        afterName = {
            "io.concord.spring.session.ConcordSessionAutoConfiguration",
            "io.concord.spring.session.ConcordReactiveSessionAutoConfiguration"
        })
@ConditionalOnClass(Concord.class)
@Conditional(Boot3HealthAutoConfiguration.OnEnabled.class)
final class ClientHealthAutoConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnMissingBean(name = {"concordHealthIndicator", "concordHealthContributor"})
    @Conditional(OnSessionsOrLocks.class)
    @EnableConfigurationProperties(ConcordHealthProperties.class)
    static class OfBoot4 {
        @Bean
        HealthIndicator concordHealthContributor(ConfigurableListableBeanFactory beans) {
            return new AbstractHealthIndicator(ClusterPing.FAILED) {
                @Override
                protected void doHealthCheck(Health.Builder builder) {
                    ping(beans).ifPresent(ping -> ConcordHealthIndicator.report(ping, builder));
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = Boot3.HEALTH_INDICATOR)
    @ConditionalOnMissingBean(name = {"concordHealthIndicator", "concordHealthContributor"})
    @Conditional(OnSessionsOrLocks.class)
    @EnableConfigurationProperties(ConcordHealthProperties.class)
    static class OfBoot3 {
        @Bean
        Boot3.Implementation concordHealthContributor(ConfigurableListableBeanFactory beans) {
            return Boot3.healthIndicator(() -> ping(beans));
        }
    }

    /** Returns empty if no bean has asked for the lazy client, because the locks then belong to another store. */
    private static Optional<ClusterPing> ping(ConfigurableListableBeanFactory beans) {
        return Stream.of(beans.getBeanNamesForType(Concord.class, false, false))
                .filter(beans::containsSingleton)
                .findFirst()
                .map(name -> beans.getBeanProvider(Concord.class).getIfUnique(() -> beans.getBean(name, Concord.class)))
                .map(client -> ClusterPing.of(
                        client, beans.getBean(ConcordHealthProperties.class).timeout()));
    }

    static final class OnSessionsOrLocks implements ConfigurationCondition {
        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            var beans = context.getBeanFactory();
            return beans != null && (ClientUsers.hasSessions(beans) || ClientUsers.hasLocks(beans));
        }
    }
}
