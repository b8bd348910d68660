package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A commit that bypasses the application is seen after {@code max-lag} at the latest. */
@Tag("long")
@ParameterizedClass
@EnumSource(names = {"POSTGRESQL", "MARIADB"})
@ExtendWith(OutputCaptureExtension.class)
class OutsideChangesTest {
    static final Duration MAX_LAG = Duration.ofSeconds(1);

    private static final String ODD = "it's a `\"table\"; -- \\";
    private static final String PRICE = "select price from product where id = 1";
    private static final String RAISE = "update product set price = price + 1";
    private static final String ALWAYS = "concord.database.initialize-schema=always";

    private final Dialect dialect;
    private final Server database;
    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final List<Instance> instances = new ArrayList<>();

    OutsideChangesTest(Dialect dialect) throws Exception {
        this.dialect = dialect;
        this.database = new Server(dialect);
        database.run(List.of(
                "create table brand (id int primary key)",
                "create table product (id int primary key, brand int, price int, foreign key (brand) references brand (id) on delete cascade)",
                "create table " + dialect.quoted(ODD) + " (width int)",
                "insert into brand values (1), (2)",
                "insert into product values (1, 1, 10), (2, 2, 20)"));
    }

    @AfterEach
    void stop() throws IOException {
        instances.forEach(Instance::close);
        store.close();
        database.close();
    }

    private Instance start(String... more) {
        var settings = new ArrayList<>(Instance.settings(store, database.url(), "product,stock," + ODD));
        settings.addAll(
                List.of("concord.database.max-lag=" + MAX_LAG, "spring.datasource.hikari.connection-timeout=1000"));
        var instance = Instance.start(settings, List.of(), more);
        instances.add(instance);
        return instance;
    }

    /** The promise is about time, so this waits for all of it. */
    static void afterMaxLag(ThrowingRunnable check) throws Exception {
        long due = System.nanoTime() + MAX_LAG.toNanos();
        await().until(() -> System.nanoTime() - due >= 0);
        check.run();
    }

    interface ThrowingRunnable {
        void run() throws Exception;
    }

    private void assertSeen(String query, ThrowingRunnable change) throws Exception {
        var before = database.outside().queryForList(query, String.class).toString();
        instances.forEach(instance -> instance.fill(query));

        change.run();

        var truth = database.outside().queryForList(query, String.class).toString();
        assertThat(truth).isNotEqualTo(before);
        afterMaxLag(() -> assertThat(instances)
                .allSatisfy(
                        instance -> assertThat(instance.ask(query)).as(query).isEqualTo(truth)));
    }

    private void assertSeen(String query, String... statements) throws Exception {
        assertSeen(query, () -> database.run(List.of(statements)));
    }

    @Test
    void every_kind_of_change_is_seen_and_the_change_table_is_emptied() throws Exception {
        start(ALWAYS);
        start(ALWAYS);
        var odd = dialect.quoted(ODD);
        database.asAdmin("grant select, update on "
                + (dialect.isMysql() ? "shop.product to importer@'127.0.0.1'" : "product to importer"));

        assertSeen(
                PRICE,
                () -> new JdbcTemplate(new DriverManagerDataSource(database.url("importer", "shop"))).update(RAISE));
        assertSeen("select count(*) from product", "delete from brand where id = 2");
        assertSeen("select count(*) from " + odd, "insert into " + odd + " values (1)");
        assertSeen("select count(*) from " + odd, "truncate " + odd);
        database.run(List.of("create view offer as select price from product"));
        assertSeen("select price from offer", "create or replace view offer as select price - 1 as price from product");
        assertSeen("select count(*) from " + odd, "drop table " + odd, "create table " + odd + " as select 1 as width");
        assertSeen("select width from " + odd, "update " + odd + " set width = 2");
        assertSeen(
                "select count(*) from product",
                "insert into product (id) "
                        + (dialect.isMysql() ? "select seq from seq_10_to_5000" : "select generate_series(10, 5000)"));

        await().untilAsserted(
                        () -> assertThat(database.outside().queryForList("select id from concord_changes", Long.class))
                                .containsExactly(-1L));
    }

    @Test
    void a_new_partition_is_seen() throws Exception {
        database.run(
                dialect.isMysql()
                        ? List.of(
                                "create table stock (id int) partition by list (id) (partition north values in (1), partition south values in (2))",
                                "insert into stock values (1), (2)")
                        : List.of(
                                "create table stock (id int) partition by list (id)",
                                "create table north partition of stock for values in (1)"));
        start(ALWAYS);

        if (dialect.isMysql()) {
            assertSeen("select count(*) from stock", "alter table stock drop partition south");
        } else {
            assertSeen(
                    "select count(*) from stock",
                    "create table south partition of stock for values in (2)",
                    "insert into south values (2)");
            assertSeen("select count(*) from stock", "insert into south values (2)");
            assertSeen("select count(*) from north", "insert into stock values (1)");
        }
    }

    @Test
    void a_migration_that_fires_no_trigger_is_seen() throws Exception {
        database.run(
                dialect.isMysql()
                        ? List.of(
                                "create table stock (low int, high int, state enum ('new', 'used'))",
                                "insert into stock values (1, 2, 'new')")
                        : List.of(
                                "create type state as enum ('new', 'used')",
                                "create type extent as (width int, height int)",
                                "create table stock (low int, high int, state state, size extent)",
                                "insert into stock values (1, 2, 'new', (3, 4))"));
        database.run(List.of("create view bounds as select low, high from stock"));
        start(ALWAYS);

        assertSeen("select low from stock", swap("alter table stock rename column", "low", "high"));
        if (dialect.isMysql()) {
            assertSeen("select state + 0 from stock", "alter table stock modify state enum ('used', 'new')");
        } else {
            assertSeen("select state from stock", "alter type state rename value 'new' to 'mint'");
            assertSeen("select (size).width from stock", swap("alter type extent rename attribute", "width", "height"));
            assertSeen("select low from bounds", swap("alter view bounds rename column", "low", "high"));
            assertSeen(PRICE, "alter table product alter price type int using price * 2");
            assertSeen(
                    PRICE,
                    "alter table product disable trigger user;" + RAISE + "; alter table product enable trigger user");
        }
        assertSeen(PRICE, "alter table product drop price; alter table product add price int");
    }

    private static String swap(String rename, String first, String second) {
        return "%1$s %2$s to spare; %1$s %3$s to %2$s; %1$s spare to %3$s".formatted(rename, first, second);
    }

    @Test
    void the_schema_changes_only_by_the_printed_scripts(CapturedOutput log) throws Exception {
        var shop = start("concord.database.initialize-schema=print");
        var scripts = log.getOut().split("\n-- Add\n", -1)[1].split("\n-- Remove\n", -1);
        assertThat(List.of(shop.hits(PRICE), shop.hits(PRICE))).containsOnly(false);
        assertThat(log).contains("Run this SQL");

        database.run(statements(scripts[0]));
        assertSeen(PRICE, RAISE);
        database.run(statements(scripts[1]));

        database.run(List.of(RAISE, "delete from brand"));
        afterMaxLag(
                () -> assertThat(List.of(shop.hits(PRICE), shop.hits(PRICE))).containsOnly(false));
        assertThatThrownBy(() -> database.run(List.of("select * from concord_changes")))
                .isInstanceOf(BadSqlGrammarException.class);
    }

    private static List<String> statements(String script) {
        return script.lines().takeWhile(line -> line.endsWith(";")).toList();
    }

    @Test
    void a_reader_that_is_behind_serves_no_hits(CapturedOutput log) throws Exception {
        var shop = start(ALWAYS);
        var meters = new SimpleMeterRegistry();
        shop.context().getBean("concordDatabaseMeters", MeterBinder.class).bindTo(meters);
        shop.fill(PRICE);

        try (var connection = DriverManager.getConnection(database.url());
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(dialect.isMysql() ? "lock tables concord_changes write" : "lock table concord_changes");
            afterMaxLag(() -> assertThat(shop.hits(PRICE)).isFalse());
            assertThat(meters.get("concord.database.lag").gauge().value()).isGreaterThanOrEqualTo(1);
        }

        shop.fill(PRICE);
        assertThat(log).contains("not read within concord.database.max-lag");
    }

    @Test
    void an_open_transaction_neither_stops_the_reader_nor_is_missed() throws Exception {
        start(ALWAYS);
        try (var connection = DriverManager.getConnection(database.url());
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(RAISE);
            assertSeen(
                    "select count(*) from " + dialect.quoted(ODD),
                    "insert into " + dialect.quoted(ODD) + " values (1)");

            assertSeen(PRICE, connection::commit);
        }
    }

    @Test
    void changes_are_seen_after_a_restart_of_the_database() throws Exception {
        var shop = start(ALWAYS);

        database.restart();

        await().ignoreExceptions().until(() -> shop.hits(PRICE + " and 1 = 1"));
        assertSeen(PRICE, RAISE);
    }

    @Test
    void the_caches_of_a_second_owner_run_their_methods_until_the_first_is_removed(CapturedOutput log)
            throws Exception {
        var first = start(ALWAYS);
        var second = start("concord.client.cache-prefix=other.");
        first.fill(PRICE);

        assertThat(List.of(second.hits(PRICE), second.hits(PRICE))).containsOnly(false);
        first.close();
        instances.remove(first);
        database.run(List.of(log.getOut().split("If it is gone, run: ", -1)[1].split("[.] Until", -1)[0]));

        assertSeen(PRICE, RAISE);
    }
}
