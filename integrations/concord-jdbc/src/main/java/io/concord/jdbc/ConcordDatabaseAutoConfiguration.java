package io.concord.jdbc;

import io.concord.spring.boot.ConcordAutoConfiguration;
import io.concord.spring.boot.ConcordCacheManagerBuilderCustomizer;
import io.concord.spring.boot.ConcordConnectionAutoConfiguration;
import io.concord.spring.boot.internal.cache.Managers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import javax.sql.DataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Evicts the tables of {@code concord.database.tables} when the application writes them, and lets the starter's caches follow them. */
@AutoConfiguration(
        after = {ConcordConnectionAutoConfiguration.class, ConcordAutoConfiguration.class},
        beforeName = {
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration"
        })
@ConditionalOnBean(Managers.class)
@Conditional(ConcordDatabaseAutoConfiguration.OnTables.class)
@EnableConfigurationProperties(ConcordDatabaseProperties.class)
public final class ConcordDatabaseAutoConfiguration {
    /** Also finds a list in YAML. */
    static final class OnTables implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !ConcordDatabaseProperties.in(context.getEnvironment())
                    .tables()
                    .isEmpty();
        }
    }

    /** Needs no bean until the first write, which can be that of a migration. */
    @Bean
    static ObservedDataSources concordObservedDataSources(Environment environment, BeanFactory beans) {
        var settings = ConcordDatabaseProperties.in(environment);
        var database = new Database(() -> beans.getBean(Managers.class).real().tableChanges(), settings.lag());
        return new ObservedDataSources(new Follower(database, new TableLists(database, settings.tables())));
    }

    @Bean
    ConcordCacheManagerBuilderCustomizer concordDatabaseCustomizer(ObservedDataSources sources) {
        return builder ->
                builder.databaseFollower(began -> sources.follower.beginLoad(sources.replicas.oldestData(began)));
    }

    @Bean
    @Lazy(false)
    FollowerLifeCycle concordFollowerLifeCycle(
            ObservedDataSources sources, ListableBeanFactory beans, ConcordDatabaseProperties settings) {
        return new FollowerLifeCycle(sources, beans, settings);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(DataSourcePoolMetadataProvider.class)
    static final class Pools {
        /** Comes before Boot's own providers. They read the fields of a pool, which are empty in its proxy. */
        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        DataSourcePoolMetadataProvider concordPoolMetadataProvider(ObjectProvider<DataSourcePoolMetadataProvider> all) {
            return source -> source instanceof ObservedDataSources.Observed
                            && AopProxyUtils.getSingletonTarget(source) instanceof DataSource pool
                    ? new CompositeDataSourcePoolMetadataProvider(all.stream().toList()).getDataSourcePoolMetadata(pool)
                    : null;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static final class Meters {
        @Bean
        MeterBinder concordDatabaseMeters(ObservedDataSources sources) {
            return registry -> Gauge.builder("concord.database.lag", sources.follower.database, Database::lagSeconds)
                    .baseUnit("seconds")
                    .description(
                            "Age of the oldest outside change that may be unseen. From max-lag on, there are no hits")
                    .register(registry);
        }
    }
}
