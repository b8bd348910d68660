package io.concord.jdbc;

import static io.concord.jdbc.OutsideChangesTest.afterMaxLag;
import static io.concord.jdbc.PoolUnderTest.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jdbc.Instance.Style;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The poll for outside changes and the application's pool do not disturb each other. */
@Tag("long")
@ParameterizedClass
@EnumSource(names = {"POSTGRESQL", "MARIADB"})
@ExtendWith(OutputCaptureExtension.class)
class PollingTest {
    private static final String PRICE = "select price from product";
    private static final String RAISE = "update product set price = price + 1";

    private final boolean isMariadb;
    private final Server database;
    private final EmbeddedConcord store = EmbeddedConcord.start();

    PollingTest(Dialect dialect) throws Exception {
        isMariadb = dialect.isMysql();
        database = new Server(dialect);
        database.run(List.of(
                "create table product (price int)",
                "create table payment (total int)",
                "insert into product values (10)"));
    }

    @AfterEach
    void stop() throws IOException {
        store.close();
        database.close();
    }

    private Instance start(List<Class<?>> beans, String... more) {
        var settings = new ArrayList<>(Instance.settings(store, database.url(), "product"));
        settings.add("concord.database.initialize-schema=always");
        settings.add("concord.database.max-lag=" + OutsideChangesTest.MAX_LAG);
        return Instance.start(settings, beans, more);
    }

    private static JdbcTemplate on(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    private void assertFollowsWithFullPool(Instance shop) throws Exception {
        try (var only = shop.bean(DataSource.class).getConnection()) {
            only.setAutoCommit(true);
            var sql = on(only);
            sql.execute(PRICE);

            afterMaxLag(() -> shop.fill(Style.PLAIN, PRICE, () -> sql.queryForList(PRICE)));
            database.run(List.of(RAISE));

            afterMaxLag(() -> assertThat(shop.call(Style.PLAIN, PRICE, () -> sql.queryForList(PRICE)))
                    .isEqualTo(database.outside().queryForList(PRICE)));
        }
    }

    @Test
    void hits_and_evictions_go_on_while_a_pool_of_one_is_full() throws Exception {
        for (var pool : PoolUnderTest.values()) {
            try (var shop = start(List.of(PoolUnderTest.Beans.class), "pool=" + pool)) {
                assertFollowsWithFullPool(shop);
            }
        }
    }

    static class Wrapped {
        @Bean
        DataSource dataSource(@Value("${spring.datasource.url}") String url) {
            return new LazyConnectionDataSourceProxy(PoolUnderTest.TOMCAT.create(url));
        }
    }

    @Test
    void a_pool_is_found_behind_a_wrapper() throws Exception {
        try (var shop = start(List.of(Wrapped.class))) {
            assertFollowsWithFullPool(shop);
        }
    }

    @Test
    void the_schema_of_the_pool_applies_to_the_poll_and_stays_on_its_connections() throws Exception {
        if (!isMariadb) {
            database.asAdmin("create schema sales authorization shop");
        }
        try (var shop = start(
                List.of(),
                "spring.datasource.url=" + database.url("shop", ""),
                "spring.datasource.hikari.maximum-pool-size=1",
                "spring.datasource.hikari.auto-commit=false",
                "spring.datasource.hikari."
                        + (isMariadb ? "catalog=shop" : "connection-init-sql=set search_path = sales, public"))) {
            assertThat(shop.sql().queryForList("select * from concord_changes" + (isMariadb ? "" : "_sales")))
                    .isNotEmpty();
            assertFollowsWithFullPool(shop);
        }
    }

    static class Redirected {
        @Bean
        DataSource dataSource(@Value("${spring.datasource.url}") String url, @Value("${redirect}") String redirect) {
            return new DelegatingDataSource(PoolUnderTest.TOMCAT.create(url)) {
                @Override
                public Connection getConnection() throws SQLException {
                    var connection = super.getConnection();
                    execute(connection, redirect);
                    return connection;
                }
            };
        }
    }

    @Test
    void the_poll_borrows_if_a_wrapper_chooses_the_role_or_the_database(CapturedOutput log) {
        try (var shop = start(
                List.of(Redirected.class),
                "spring.datasource.url=" + database.url("root", ""),
                "redirect=" + (isMariadb ? "use shop" : "set role shop"))) {
            shop.fill(PRICE);

            assertThat(log).contains("a full pool stops the hits");
        }
    }

    @Test
    void a_borrowed_connection_goes_back_unchanged_after_failures_and_polls(CapturedOutput log) throws Exception {
        database.asAdmin(
                isMariadb
                        ? "alter user shop@'127.0.0.1' with max_user_connections 1"
                        : "alter role shop connection limit 1");
        try (var writer = DriverManager.getConnection(database.url("root", "shop"))) {
            writer.setAutoCommit(false);
            execute(writer, RAISE);
            try (var shop = start(List.of(PoolUnderTest.Beans.class, BorrowingTest.Abandoning.class), "pool=TOMCAT")) {
                assertThat(log).contains("The triggers were not created");
                assertUnchanged(shop);

                execute(writer, "drop table if exists concord_changes");
                writer.commit();
                shop.fill(PRICE);

                assertUnchanged(shop);
                assertThat(log).containsOnlyOnce("a full pool stops the hits");
            }
        }
    }

    private void assertUnchanged(Instance shop) throws SQLException {
        try (var connection = shop.bean(DataSource.class).getConnection()) {
            var sql = on(connection);
            assertThat(connection.getAutoCommit()).isFalse();
            assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
            assertThat(connection.getNetworkTimeout()).isZero();
            assertThat(sql.queryForList("select * from payment")).isEmpty();
            assertThat(sql.queryForObject(isMariadb ? "select last_insert_id()" : "show lock_timeout", String.class))
                    .isEqualTo("0");
            if (!isMariadb) {
                assertThatThrownBy(() -> sql.execute("select lastval()")).hasStackTraceContaining("not yet defined");
            }
            connection.rollback();
        }
    }

    /** On MariaDB, a serializable poll would wait for the writer. On PostgreSQL, its predicate locks would abort writers. */
    @Test
    void the_poll_does_not_take_the_isolation_of_the_pool() throws Exception {
        try (var shop = start(List.of(PoolUnderTest.Beans.class), "pool=TOMCAT");
                var writer = DriverManager.getConnection(database.url())) {
            writer.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            writer.setAutoCommit(false);
            execute(writer, RAISE);
            execute(writer, RAISE);

            afterMaxLag(() -> shop.fill("select 1"));

            if (!isMariadb) {
                assertThat(database.outside()
                                .queryForList(
                                        "select relation::regclass::text from pg_locks where mode = 'SIReadLock'",
                                        String.class))
                        .containsOnly("product");
            }
        }
    }

    @Test
    void the_poll_reads_no_uncommitted_change() throws Exception {
        var dirty = isMariadb ? "session" : "session characteristics as";
        try (var shop = start(
                        List.of(),
                        "spring.datasource.hikari.connection-init-sql=set " + dirty
                                + " transaction isolation level read uncommitted");
                var writer = DriverManager.getConnection(database.url())) {
            execute(writer, "begin; " + RAISE);

            afterMaxLag(() -> shop.fill("select 1"));
        }
    }

    private List<Long> sessions() {
        return database.outside()
                .queryForList(
                        isMariadb
                                ? "select id from information_schema.processlist where id <> connection_id()"
                                : "select pid from pg_stat_activity where usename = 'shop' and pid <> pg_backend_pid()",
                        Long.class);
    }

    @Test
    void the_connection_of_the_poll_ends_with_a_stop_and_is_replaced_after_a_failure() throws Exception {
        try (var shop = start(List.of(PoolUnderTest.Beans.class), "pool=HIKARI")) {
            await().until(() -> sessions().size() == 2);

            shop.context().stop();
            var ofPool = await().until(this::sessions, all -> all.size() == 1);
            shop.context().start();
            var ofPoll = new ArrayList<>(await().until(this::sessions, all -> all.size() == 2));
            ofPoll.removeAll(ofPool);
            database.asAdmin((isMariadb ? "kill %d" : "select pg_terminate_backend(%d)").formatted(ofPoll.get(0)));

            assertFollowsWithFullPool(shop);
            assertThat(shop.bean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections())
                    .isZero();
        }
        await().until(() -> sessions().isEmpty());
    }
}
