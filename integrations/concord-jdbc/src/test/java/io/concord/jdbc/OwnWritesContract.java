package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jdbc.Instance.Style;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** After a commit through one instance's {@code DataSource}, the other instance answers like the database. There are no triggers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
// Justification: NullAway does not know JUnit's initializers for a whole class.
@SuppressWarnings("NullAway.Init")
abstract class OwnWritesContract {
    static final String PRICE = "select price from product where id = 1";
    static final String RAISE = "update product set price = price + 1 where id = 1";

    final Dialect dialect;
    Server database;
    EmbeddedConcord store;
    Instance writer;
    Instance reader;

    OwnWritesContract(Dialect dialect) {
        this.dialect = dialect;
    }

    /** Returns the SQL for the routines {@code raise_price} and {@code top_price}, and a trigger on {@code repricing}. */
    abstract List<String> routines();

    @BeforeAll
    void start() throws Exception {
        database = new Server(dialect);
        database.run(List.of(
                "create table maker (id int primary key, name varchar(20))",
                "create table brand (id int primary key, maker int, name varchar(20), foreign key (maker) references maker (id) on delete cascade)",
                "create table product (id int primary key, brand int, price int, visit int, foreign key (brand) references brand (id) on delete cascade on update cascade)",
                "create table visit (product int)",
                "create table repricing (price int)",
                "create view labels as select p.id, b.name from product p join brand b on b.id = p.brand",
                "create view first_label as select name from labels where id = 1",
                "insert into maker values (1, 'Acme')",
                "insert into brand values (1, 1, 'Best')",
                "insert into product values (1, 1, 10, 0)"));
        database.run(routines());
        store = EmbeddedConcord.start();
        var settings = Instance.settings(store, database.url(), "brand,product");
        writer = Instance.start(settings, List.of());
        reader = Instance.start(settings, List.of());
    }

    @AfterAll
    void stop() throws IOException {
        Stream.of(writer, reader).filter(Objects::nonNull).forEach(Instance::close);
        if (store != null) {
            store.close();
        }
        database.close();
    }

    String truth(String query) {
        return database.outside().queryForList(query, String.class).toString();
    }

    void assertSeen(String query, Runnable change) {
        var before = truth(query);
        reader.fill(query);
        writer.fill(query);

        change.run();

        assertThat(List.of(reader.ask(query), writer.ask(query)))
                .as(query)
                .containsOnly(truth(query))
                .doesNotContain(before);
    }

    void assertSeen(String query, String statement) {
        assertSeen(query, () -> writer.sql().execute(statement));
    }

    interface Work {
        void with(Connection connection) throws SQLException;
    }

    void onConnection(Work work) {
        try (var connection = writer.bean(DataSource.class).getConnection()) {
            work.with(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void execute(Connection connection, String... statements) throws SQLException {
        try (var statement = connection.createStatement()) {
            for (var sql : statements) {
                statement.execute(sql);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void every_style_of_load_is_cached_until_its_table_changes(Style style) {
        reader.fill(style, "price", reader.loadOf(PRICE));

        writer.sql().update(RAISE);

        assertThat(reader.call(style, "price", reader.loadOf(PRICE))).isEqualTo(truth(PRICE));
        assertThat(reader.hits(style, "price", reader.loadOf(PRICE))).isTrue();
    }

    @Test
    void every_way_to_commit_is_seen() {
        assertSeen(PRICE, () -> writer.inTransaction(status -> writer.sql().update(RAISE)));
        assertSeen(PRICE, () -> writer.sql().batchUpdate("insert into visit values (1)", RAISE));
        assertSeen(
                PRICE,
                () -> writer.sql()
                        .batchUpdate(
                                "update product set price = price + ? where id = 1",
                                List.<Object[]>of(new Object[] {2})));
        assertSeen(PRICE, "insert into visit values (1); " + RAISE);
    }

    @Test
    void a_commit_is_seen_before_its_connection_is_closed() {
        onConnection(connection -> {
            connection.setAutoCommit(false);
            execute(connection, RAISE);
            reader.fill(PRICE);
            connection.setAutoCommit(true);
            assertThat(reader.ask(PRICE)).isEqualTo(truth(PRICE));

            execute(connection, "begin", RAISE);
            reader.fill(PRICE);
            execute(connection, "commit");
            assertThat(reader.ask(PRICE)).isEqualTo(truth(PRICE));
        });
    }

    @Test
    void a_write_is_seen_at_once_on_each_path_to_the_connection() {
        onConnection(connection -> {
            try (var statement = connection.createStatement();
                    var row = statement.executeQuery(PRICE)) {
                assertThat(row.getStatement()).isSameAs(statement);
                for (var path : List.of(
                        row.getStatement().getConnection(),
                        row.unwrap(ResultSet.class).getStatement().getConnection(),
                        statement.unwrap(Statement.class).getConnection(),
                        connection.getMetaData().getConnection(),
                        connection.unwrap(Connection.class))) {
                    assertSeen(PRICE, () -> new JdbcTemplate(new SingleConnectionDataSource(path, true)).update(RAISE));
                }
            }
        });
    }

    @Test
    void a_change_through_a_result_set_is_seen_at_once() {
        onConnection(connection -> {
            try (var statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
                    var row = statement.executeQuery("select id, price from product where id = 1")) {
                reader.fill(PRICE);
                row.next();
                row.updateInt(2, row.getInt(2) + 1);
                row.updateRow();
                assertThat(reader.ask(PRICE)).isEqualTo(truth(PRICE));
            }
        });
    }

    @Test
    void the_class_of_the_driver_evicts_only_if_it_writes() throws SQLException {
        try (var plain = DriverManager.getConnection(database.url())) {
            writer.fill(PRICE);
            reader.fill(PRICE);

            onConnection(connection -> execute(plain.getClass().cast(connection.unwrap(Connection.class)), PRICE));

            assertThat(reader.hits(PRICE)).isTrue();
            assertSeen(PRICE, () -> onConnection(connection -> execute(connection.unwrap(plain.getClass()), RAISE)));
        }
    }

    @Test
    void the_pool_closes_a_connection_that_the_application_evicts() throws SQLException {
        var pool = writer.bean(HikariDataSource.class);
        var connection = pool.getConnection();
        var physical = connection.unwrap(Connection.class);
        reader.fill(PRICE);

        pool.evictConnection(connection);

        await().until(physical::isClosed);
        assertThat(reader.hits(PRICE)).isTrue();
    }

    @Test
    void a_view_of_a_view_follows_its_tables() {
        assertSeen("select name from first_label", "update brand set name = 'Better' where id = 1");
    }

    @Test
    void cascades_are_followed_from_a_table_that_is_not_listed() {
        writer.sql()
                .batchUpdate(
                        "insert into maker values (2, 'Zeta')",
                        "insert into brand values (2, 2, 'Z')",
                        "insert into product values (2, 2, 5, 0)");

        assertSeen("select brand from product where id = 2", "update brand set id = 3 where id = 2");
        assertSeen("select count(*) from product", "delete from maker where id = 2");
    }

    @Test
    void code_in_the_database_evicts_every_table_only_if_it_cannot_be_read(CapturedOutput log) {
        assertSeen(PRICE, "call raise_price()");
        assertSeen(PRICE, "insert into repricing values (500)");

        assertThat(log.getOut().contains("All followed tables are evicted by a trigger of repricing"))
                .isEqualTo(dialect == Dialect.H2 || dialect == Dialect.MYSQL);
    }

    @Test
    void a_change_of_the_schema_is_followed_at_once() {
        writer.sql().execute("create view offer as select price from product where id = 1");
        assertSeen("select price from offer", RAISE);

        assertSeen(
                "select price from offer",
                "create or replace view offer as select id as price from brand where id = 1");
        writer.sql().execute("create or replace view offer as select product as price from visit");
        reader.assertNeverHits(Style.PLAIN, "offer", reader.loadOf("select price from offer"));
    }

    @Test
    void writes_to_other_tables_keep_the_values() {
        writer.fill(PRICE);
        reader.fill(PRICE);

        writer.sql().update("insert into visit select visit from product");
        writer.sql().update("update maker set name = 'Other' where id in (select id from product)");
        writer.sql().update("insert into brand values (9, 1, 'New')");
        writer.sql().queryForList("select price from product for update");

        assertThat(reader.hits(PRICE)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void a_transaction_sees_its_own_changes_and_no_other_thread_does(Style style) {
        var committed = truth(PRICE);
        var load = writer.loadOf(PRICE);
        writer.fill(style, "own", load);

        writer.inTransaction(status -> {
            writer.sql().update("update product set price = -1 where id = 1");
            assertThat(List.of(writer.call(style, "own", load), writer.call(style, "new", load)))
                    .containsOnly("[-1]");
            assertThat(CompletableFuture.supplyAsync(() -> writer.call(style, "new", load))
                            .join())
                    .isEqualTo(committed);
            status.setRollbackOnly();
        });

        assertThat(writer.call(style, "own", load)).isEqualTo(committed);
    }

    @Test
    void a_load_from_an_old_snapshot_is_not_used_again() {
        reader.fill(PRICE);
        onConnection(connection -> {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            var snapshot = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            var old = snapshot.queryForList(PRICE, String.class).toString();
            reader.sql().update(RAISE);

            assertThat(writer.call(
                            Style.PLAIN,
                            "snapshot",
                            () -> snapshot.queryForList(PRICE, String.class).toString()))
                    .isEqualTo(old);
            connection.commit();
        });

        assertThat(writer.call(Style.PLAIN, "snapshot", writer.loadOf(PRICE))).isEqualTo(truth(PRICE));
    }

    @ParameterizedTest
    @EnumSource
    void a_load_that_a_write_overtakes_is_not_used_again(Style style) {
        reader.fill(PRICE);
        reader.call(style, "overtaken", () -> {
            var old = reader.loadOf(PRICE).get();
            CompletableFuture.runAsync(() -> writer.sql().update(RAISE)).join();
            return old;
        });

        assertThat(reader.call(style, "overtaken", reader.loadOf(PRICE))).isEqualTo(truth(PRICE));
    }

    @ParameterizedTest
    @EnumSource
    void a_load_depends_on_the_cached_methods_that_it_calls(Style inner) {
        Supplier<Object> page = () -> reader.call(inner, "part", reader.loadOf(PRICE));
        reader.fill(Style.PLAIN, "after a miss " + inner, page);
        reader.fill(Style.SYNCED, "after a hit " + inner, page);

        writer.sql().update(RAISE);

        assertThat(reader.call(Style.PLAIN, "after a miss " + inner, page)).isEqualTo(truth(PRICE));
        assertThat(reader.call(Style.SYNCED, "after a hit " + inner, page)).isEqualTo(truth(PRICE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "select count(*) from maker, product | concord.database.tables=brand,product,maker",
                "select price from product for update | it takes a lock",
                "select price from product where now() is not null | it calls now",
                "select count(*) from information_schema.tables | a system table"
            })
    void a_load_in_doubt_is_not_cached_and_the_log_says_why(String query, String reason, CapturedOutput log) {
        for (var style : Style.values()) {
            reader.assertNeverHits(style, query, reader.loadOf(query));
        }

        assertThat(log.getOut().lines())
                .filteredOn(line -> line.contains("cache 'plain'") && line.contains(reason))
                .hasSize(1);
    }

    @Test
    void a_function_is_followed_if_its_body_can_be_read() {
        var query = "select top_price()";

        if (dialect == Dialect.POSTGRESQL || dialect == Dialect.MARIADB) {
            assertSeen(query, "update product set price = price + 1");
        } else {
            reader.assertNeverHits(Style.PLAIN, query, reader.loadOf(query));
        }
    }

    @Test
    void a_temporary_table_is_not_followed() {
        onConnection(connection -> {
            execute(
                    connection,
                    "create " + (dialect == Dialect.H2 ? "local " : "") + "temporary table basket (id int)");
            var session = new JdbcTemplate(new SingleConnectionDataSource(connection, true));

            writer.assertNeverHits(
                    Style.PLAIN, "basket", () -> session.queryForList("select count(*) from basket, product"));
        });
    }
}
