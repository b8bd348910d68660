package io.concord.jdbc;

import static io.concord.jdbc.OutsideChangesTest.afterMaxLag;
import static io.concord.jdbc.PoolUnderTest.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance sees outside DDL on MariaDB, although it does not read the catalog while it is idle. */
@Tag("long")
class MariadbDdlTest {
    private static final String STOCK = "select sum(amount) from stock";
    private static final String EXCHANGE = "alter table stock exchange partition north with table delivery";

    @AutoClose
    private final EmbeddedConcord store = EmbeddedConcord.start();

    @AutoClose
    private final Server database;

    MariadbDdlTest() throws Exception {
        database = new Server(Dialect.MARIADB);
        database.run(List.of(
                "create table stock (id int, amount int) partition by list (id)"
                        + " (partition north values in (1), partition south values in (2), partition west values in (3))",
                "insert into stock values (1, 10), (2, 20), (3, 30)",
                "create table delivery (id int, amount int)",
                "insert into delivery values (1, 11)",
                "create view supply as select amount from stock"));
    }

    private Instance start(String tables) {
        return Instance.start(
                Instance.settings(store, database.url(), tables),
                List.of(),
                "concord.database.initialize-schema=always",
                "concord.database.max-lag=" + OutsideChangesTest.MAX_LAG);
    }

    private void assertSeen(Instance shop, String query, String change, String result) throws Exception {
        afterMaxLag(() -> shop.fill(query));
        database.run(List.of(change));
        afterMaxLag(() -> assertThat(shop.ask(query)).as(change).isEqualTo(result));
    }

    private CompletableFuture<Void> awaitingLock(String change) {
        var migration = CompletableFuture.runAsync(() -> database.run(List.of(change)));
        await().until(() -> !database.outside()
                .queryForList("select 1 from information_schema.processlist where state like '%metadata lock'")
                .isEmpty());
        return migration;
    }

    @Test
    void a_change_of_a_partition_is_seen() throws Exception {
        try (var shop = start("stock")) {
            assertSeen(shop, STOCK, "alter table stock truncate partition south", "[40]");
            assertSeen(shop, STOCK, EXCHANGE, "[41]");
            database.run(List.of("create procedure rotate() execute immediate '" + EXCHANGE + "'"));
            assertSeen(shop, STOCK, "call rotate()", "[40]");
            assertSeen(shop, STOCK, "alter table stock drop partition west", "[10]");
        }
    }

    @Test
    void an_exchange_with_a_partition_of_an_unlisted_table_is_seen() throws Exception {
        try (var shop = start("delivery")) {
            assertSeen(shop, "select amount from delivery", EXCHANGE, "[10]");
        }
    }

    @ParameterizedTest
    @CsvSource({"delivery, " + EXCHANGE + ", [61]", "supply, alter view supply as select 1 as amount from stock, [3]"})
    void a_statement_that_has_waited_for_its_lock_is_seen(String table, String change, String result) throws Exception {
        var query = "select sum(amount) from supply";
        try (var shop = start("stock");
                var writer = DriverManager.getConnection(database.url())) {
            afterMaxLag(() -> shop.fill(query));
            execute(writer, "begin; select * from " + table + " for update");
            var migration = awaitingLock(change);
            // A load would queue behind the change of the view.
            afterMaxLag(() -> shop.fill(table.equals("supply") ? "select 1" : query));

            execute(writer, "commit");
            migration.join();

            afterMaxLag(() -> assertThat(shop.ask(query)).isEqualTo(result));
        }
    }

    @Test
    void a_table_whose_creation_has_taken_long_is_seen() throws Exception {
        try (var shop = start("stock");
                var other = DriverManager.getConnection(database.url())) {
            execute(other, "lock tables delivery write");
            var migration = awaitingLock("create table copy as select * from delivery");
            afterMaxLag(() -> shop.fill(STOCK));

            execute(other, "unlock tables");
            migration.join();

            afterMaxLag(() -> shop.assertNeverHits(Instance.Style.PLAIN, "copy", shop.loadOf("select id from copy")));
        }
    }

    @Test
    void an_idle_instance_opens_no_unlisted_table() {
        try (var shop = start("stock")) {
            shop.fill(STOCK);

            await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                database.asAdmin("flush tables shop.delivery");
                afterMaxLag(() -> assertThat(database.outside().queryForList("show open tables like 'delivery'"))
                        .isEmpty());
            });
        }
    }
}
