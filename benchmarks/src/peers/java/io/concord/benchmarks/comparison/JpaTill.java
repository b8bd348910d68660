package io.concord.benchmarks.comparison;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.jpa.HibernatePersistenceConfiguration;

/** The till of an application with Hibernate. A sale finds its entity, and changes it. */
final class JpaTill implements Till {
    @Entity(name = "Sale")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "sales")
    static class Sale {
        @Id
        long id;

        @Version
        int version;

        int sold;
    }

    private final List<SessionFactory> instances;
    private final boolean cachesQueries;

    JpaTill(List<DataSource> pools, String schema, Supplier<Map<String, Object>> cache, boolean cachesQueries) {
        this.cachesQueries = cachesQueries;
        this.instances = pools.stream()
                .map(pool -> new HibernatePersistenceConfiguration(schema)
                        .managedClass(Sale.class)
                        .property("jakarta.persistence.nonJtaDataSource", pool)
                        .property("hibernate.default_schema", schema)
                        .property("hibernate.cache.region_prefix", schema)
                        .property("hibernate.cache.use_query_cache", cachesQueries)
                        .properties(cache.get())
                        .createEntityManagerFactory())
                .toList();
        instances.forEach(sessions -> sessions.inTransaction(
                session -> session.createSelectionQuery("from Sale", Sale.class).list()));
    }

    @Override
    public void sell(int instance, long book) {
        instances.get(instance).inTransaction(session -> find(session, book).sold++);
    }

    @Override
    public int sold(int instance, long book) {
        return instances
                .get(instance)
                .fromTransaction(session -> cachesQueries ? query(session, book) : find(session, book).sold);
    }

    private static Sale find(Session session, long book) {
        return Objects.requireNonNull(session.find(Sale.class, book), "the row is missing");
    }

    private static int query(Session session, long book) {
        return session.createSelectionQuery("select sold from Sale where id = :id", Integer.class)
                .setParameter("id", book)
                .setCacheable(true)
                .getSingleResult();
    }
}
