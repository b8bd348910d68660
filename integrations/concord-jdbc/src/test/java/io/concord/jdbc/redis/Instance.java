package io.concord.jdbc.redis;

import io.concord.embedded.EmbeddedConcord;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** One instance of the application. The cache advice runs around the transaction, as is usual with Spring Boot. */
record Instance(ConfigurableApplicationContext context) implements AutoCloseable {
    @EnableAutoConfiguration
    static class Starter {}

    @EnableCaching(order = 1)
    @EnableTransactionManagement(order = 2)
    @Import(Tallies.class)
    static class Application {
        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource("jdbc:h2:mem:tallies;DB_CLOSE_DELAY=-1");
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
            var factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(database);
            factory.setManagedTypes(PersistenceManagedTypes.of(Products.Product.class.getName()));
            factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "update"));
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            return factory;
        }
    }

    static class OnJpa {
        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    static class OnJdbc {
        @Bean
        JdbcTransactionManager transactionManager(DataSource database) {
            return new JdbcTransactionManager(database);
        }
    }

    /** @param classes has the release of the application's values */
    record Setup(ClassLoader classes, boolean isTransactionAware, List<Class<?>> beans) {
        Setup(boolean isTransactionAware, Class<?>... beans) {
            this(Instance.class.getClassLoader(), isTransactionAware, List.of(beans));
        }
    }

    /** Leaves out Spring Boot, so that no bean of Concord takes part. */
    static Instance with(Redis redis, Provider provider, Setup setup) {
        var context = new AnnotationConfigApplicationContext();
        context.register(Application.class);
        setup.beans().forEach(context::register);
        context.registerBean(
                CacheManager.class, () -> redis.manager(provider, setup.classes(), setup.isTransactionAware()));
        context.refresh();
        return new Instance(context);
    }

    static Instance with(EmbeddedConcord store, Setup setup) {
        return new Instance(new SpringApplicationBuilder(Application.class)
                .sources(setup.beans().toArray(Class<?>[]::new))
                .sources(Starter.class)
                .resourceLoader(new DefaultResourceLoader(setup.classes()))
                .web(WebApplicationType.NONE)
                .properties(System.getProperty("redis.against", "concord.cache.preset=shared")
                        .split(",", -1))
                .properties(
                        "spring.main.banner-mode=off",
                        "concord.cache.caches.strict.allow-null-values=false",
                        "concord.cache.caches.brief.time-to-live=300ms",
                        "concord.cache.transaction-aware=" + setup.isTransactionAware(),
                        "concord.client.timeout-millis=30000",
                        "concord.client.endpoints=" + store.endpoint(),
                        "concord.client.token=" + store.token())
                .run());
    }

    Tallies tallies() {
        return context.getBean(Tallies.class);
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    Cache cache() {
        return cache(Tallies.CACHE);
    }

    Cache cache(String name) {
        return Objects.requireNonNull(context.getBean(CacheManager.class).getCache(name));
    }

    boolean hasSavepoints() {
        return context.getBean(PlatformTransactionManager.class) instanceof JdbcTransactionManager;
    }

    TransactionTemplate transaction(int propagation) {
        var template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        template.setPropagationBehavior(propagation);
        return template;
    }

    /** Binds an entity manager to the thread, as open-in-view does for a web request. */
    void inView(Runnable request) {
        var factory = context.getBean(EntityManagerFactory.class);
        var holder = new EntityManagerHolder(factory.createEntityManager());
        TransactionSynchronizationManager.bindResource(factory, holder);
        try {
            request.run();
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
            holder.getEntityManager().close();
        }
    }

    @Override
    public void close() {
        context.close();
    }
}
