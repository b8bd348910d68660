package io.concord.benchmarks.comparison;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.boot.MetadataSources;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.resource.jdbc.spi.StatementInspector;

/**
 * An application with Hibernate, for one caller. Each call is a transaction in a new session. The books below {@code KEYS} never
 * change, and the next {@code KEYS} do.
 */
final class Bookshop {
    private static final int KEYS = 1_000;
    private static final int RARE_KEYS = 200_000;
    private static final int PAGE = 500;

    @MappedSuperclass
    static class Title {
        @Id
        long id;

        @Version
        int version;

        String title = "";
        String author = "";
        BigDecimal price = BigDecimal.ZERO;
        LocalDate published = LocalDate.EPOCH;
        int sold;
    }

    /** Each application has its own table of these. */
    @Entity(name = "Book")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "books")
    static class Book extends Title {}

    /** The misses have a region of their own, so that they push nothing out of the other one. */
    @Entity(name = "RareBook")
    @Table(schema = "public")
    @Cache(usage = CacheConcurrencyStrategy.READ_WRITE, region = "rare")
    static class RareBook extends Title {}

    private final String name;
    private final SessionFactory sessions;
    private long statements;
    private long nextRareId;

    /** @param cache returns the settings of a cache for the names of the regions */
    Bookshop(String name, Postgres database, Function<List<String>, Map<String, Object>> cache) throws SQLException {
        this.name = name;
        var schema = name.replaceAll("\\W", "");
        database.execute("create schema " + schema);
        createTable(database, schema + ".Book", 2 * KEYS);
        var settings = new StandardServiceRegistryBuilder()
                .applySetting("jakarta.persistence.jdbc.url", database.url())
                .applySetting("hibernate.default_schema", schema)
                .applySetting("hibernate.cache.region_prefix", schema)
                .applySetting("hibernate.session_factory.statement_inspector", (StatementInspector) this::counted)
                .applySettings(cache.apply(List.of(schema + ".books", schema + ".rare")));
        this.sessions = new MetadataSources(settings.build())
                .addAnnotatedClasses(Book.class, RareBook.class)
                .buildMetadata()
                .buildSessionFactory();
    }

    static void createSharedTable(Postgres database) throws SQLException {
        createTable(database, "RareBook", RARE_KEYS);
    }

    private static void createTable(Postgres database, String table, int rows) throws SQLException {
        database.execute("""
                create table %1$s as
                select id::bigint, 0 as version, 'The title of book ' || id as title, 'Author ' || id as author,
                    19.99 as price, date '2020-01-01' as published, 0 as sold
                from generate_series(0, %2$s) as id;
                alter table %1$s add primary key (id)
                """.formatted(table, rows - 1));
        database.execute("vacuum analyze " + table);
    }

    private String counted(String sql) {
        statements++;
        return sql;
    }

    String name() {
        return name;
    }

    /** Returns the number of SQL statements so far. */
    long statements() {
        return statements;
    }

    /** Loads all books except the rare ones. */
    void fill() {
        for (int id = 0; id < 2 * KEYS; id += PAGE) {
            query(Book.class, id);
        }
    }

    void findCached() {
        sessions.inTransaction(session -> find(session, Book.class, random(KEYS)));
    }

    void findUncached() {
        long id = unreadIds(1);
        sessions.inTransaction(session -> find(session, RareBook.class, id));
    }

    void queryCached() {
        query(Book.class, random(KEYS - PAGE + 1));
    }

    void queryUncached() {
        query(RareBook.class, unreadIds(PAGE));
    }

    void update() {
        sessions.inTransaction(session -> find(session, Book.class, KEYS + random(KEYS)).sold++);
    }

    /** Removes the rows that the misses have loaded. Then loads one, because the first load after that can be slow. */
    void forgetRareBooks() {
        if (nextRareId > 1) {
            sessions.getCache().evictEntityData(RareBook.class);
            nextRareId = 0;
            findUncached();
        }
    }

    /** Returns the first of some consecutive ids that are not cached. */
    private long unreadIds(int count) {
        if (nextRareId + count > RARE_KEYS) {
            forgetRareBooks();
        }
        nextRareId += count;
        return nextRareId - count;
    }

    private static long random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }

    private static Title find(Session session, Class<? extends Title> type, long id) {
        return Objects.requireNonNull(session.find(type, id), "the row is missing");
    }

    private void query(Class<? extends Title> type, long firstId) {
        var rows = sessions.fromTransaction(session -> session.createSelectionQuery(
                        "from " + type.getSimpleName() + " where id >= :first and id < :end", type)
                .setParameter("first", firstId)
                .setParameter("end", firstId + PAGE)
                .list());
        if (rows.size() != PAGE) {
            throw new IllegalStateException(name + " returned " + rows.size() + " rows instead of " + PAGE);
        }
    }
}
