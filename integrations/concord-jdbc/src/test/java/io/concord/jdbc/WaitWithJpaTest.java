package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManagerFactory;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Uses Hibernate, and Boot's order of the advice. */
@Tag("wide")
class WaitWithJpaTest extends WaitContract {
    static class Transactions {
        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            var strict = new LocalContainerEntityManagerFactoryBean();
            // A second close of an entity manager then fails, as it does with EclipseLink.
            strict.getJpaPropertyMap().put("hibernate.jpa.compliance.closed", true);
            strict.setManagedTypes(PersistenceManagedTypes.of());
            strict.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            strict.setDataSource(source);
            return strict;
        }

        @Bean
        JpaTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    @Override
    Class<?> transactions() {
        return Transactions.class;
    }

    @Test
    void open_in_view_keeps_its_entity_manager_and_its_connection() {
        var factory = writer.bean(EntityManagerFactory.class);
        try (var ofView = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(ofView));

            assertThat(stepsOfTransaction(status -> evict())).isEqualTo("commit wait");
            assertThat(ofView.isOpen()).isTrue();
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
        }
    }
}
