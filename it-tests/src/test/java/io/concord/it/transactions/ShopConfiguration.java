package io.concord.it.transactions;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** The beans of the application without a cache. {@link ShopCaching} adds the cache. */
@Configuration(proxyBeanMethods = false)
@EnableTransactionManagement(order = 0)
@Import({CachedReads.class, CachedWrites.class, Recorder.class, Shop.class})
class ShopConfiguration {
    static final String URL = "shop.url";

    @Bean
    HikariDataSource dataSource(Environment environment) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(environment.getRequiredProperty(URL));
        return pool;
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(database);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setManagedTypes(PersistenceManagedTypes.of(Product.class.getName()));
        factory.setJpaPropertyMap(Map.of("hibernate.cache.use_second_level_cache", "false"));
        return factory;
    }

    @Bean
    JpaTransactionManager transactionManager(EntityManagerFactory factory) {
        return new JpaTransactionManager(factory);
    }

    @Bean
    Table table(DataSource database, EntityManagerFactory factory) {
        return new Table(new JdbcTemplate(database), SharedEntityManagerCreator.createSharedEntityManager(factory));
    }
}
