package io.concord.jdbc;

import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.PropertyAccessor;

/**
 * Finds the {@code DataSource} in a bean that migrates the database. If the migration has a user of its own, that source is no bean.
 * The classes are known by name, because the module depends on none of these tools.
 */
final class Migrations {
    private Migrations() {}

    /** @throws CannotFollowException if this version of the tool keeps its source elsewhere */
    static void replaceSource(Object bean, UnaryOperator<DataSource> replacement) {
        try {
            for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
                switch (type.getName()) {
                    case "org.flywaydb.core.Flyway" ->
                        replace(new BeanWrapperImpl(bean), "configuration.dataSource", replacement);
                    case "liquibase.integration.spring.SpringLiquibase",
                            "liquibase.integration.spring.MultiTenantSpringLiquibase",
                            "org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer",
                            "org.springframework.jdbc.datasource.init.DataSourceInitializer" ->
                        replace(new DirectFieldAccessor(bean), "dataSource", replacement);
                    default -> {}
                }
            }
        } catch (BeansException e) {
            throw new CannotFollowException(
                    "the migrations of " + bean.getClass().getName() + " would not be seen (" + e.getMessage() + ")",
                    "Give it a DataSource that is a bean");
        }
    }

    private static void replace(PropertyAccessor bean, String property, UnaryOperator<DataSource> replacement) {
        if (bean.getPropertyValue(property) instanceof DataSource source && !ObservedDataSources.isObserved(source)) {
            bean.setPropertyValue(property, replacement.apply(source));
        }
    }
}
