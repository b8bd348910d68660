package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.jdbc.Instance.Style;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;
import org.postgresql.core.BaseConnection;

@Tag("long")
class OwnWritesOnServersTest {
    @Nested
    class Postgresql extends OwnWritesContract {
        Postgresql() {
            super(Dialect.POSTGRESQL);
        }

        @Override
        List<String> routines() {
            return List.of(
                    "create procedure raise_price() language sql as '" + RAISE + "'",
                    "create function raised() returns int language sql as '" + RAISE + " returning price'",
                    "create function top_price() returns int stable language sql as 'select max(price) from product'",
                    "create function reprice() returns trigger language plpgsql as 'begin " + RAISE
                            + "; return null; end'",
                    "create trigger reprice after insert on repricing for each row execute function reprice()",
                    "create table clicks (price int)",
                    "create rule reprice as on insert to clicks do also " + RAISE,
                    "create table imports (id int, price int default raised())",
                    "create table special () inherits (product)",
                    "create sequence invoice_number");
        }

        @Test
        void an_array_of_the_driver_evicts_nothing() {
            reader.fill(PRICE);

            onConnection(connection -> {
                try (var query = connection.prepareStatement("select 1 from product where id = any(?)")) {
                    query.setArray(1, connection.unwrap(PGConnection.class).createArrayOf("int4", new int[] {1}));
                    assertThat(query.executeQuery().next()).isTrue();
                    assertThat(connection.unwrap(PGConnection.class).getParameterStatus("client_encoding"))
                            .isEqualTo("UTF8");
                }
            });

            assertThat(reader.hits(PRICE)).isTrue();
        }

        @Test
        void a_copy_through_the_driver_is_seen() {
            var count = "select count(*) from brand";
            assertSeen(
                    count,
                    () -> onConnection(connection ->
                            copy(connection.unwrap(PGConnection.class).getCopyAPI(), "71")));
            assertSeen(
                    count,
                    () -> onConnection(
                            connection -> copy(new CopyManager(connection.unwrap(BaseConnection.class)), "72")));
        }

        private static void copy(CopyManager driver, String id) throws SQLException {
            var copy = driver.copyIn("copy brand (id) from stdin");
            copy.writeToCopy(id.getBytes(StandardCharsets.UTF_8), 0, id.length());
            copy.endCopy();
        }

        @Test
        void the_state_of_a_sequence_is_not_cached() {
            reader.assertNeverHits(Style.PLAIN, "number", reader.loadOf("select last_value from invoice_number"));
        }

        @Test
        void hidden_writes_are_seen() {
            assertSeen(PRICE, "select raised()");
            assertSeen(PRICE, "with changed as (" + RAISE + " returning id) select * from changed");
            assertSeen(PRICE, "do $$ begin " + RAISE + "; end $$");
            assertSeen(PRICE, "insert into clicks values (1)");
            assertSeen(PRICE, "insert into imports (id) values (1)");
            assertSeen(
                    PRICE,
                    "merge into product p using maker m on m.id = p.id when matched then update set price = price + 1");
            assertSeen(PRICE, "insert into product (id) values (1) on conflict (id) do update set price = 700");
            assertSeen("select count(*) from product", "insert into special (id) values (77)");
            assertSeen("select count(*) from special", "delete from product where id = 77");
        }
    }

    abstract static class OfMysql extends OwnWritesContract {
        OfMysql(Dialect dialect) {
            super(dialect);
        }

        @Override
        List<String> routines() {
            return List.of(
                    "create procedure raise_price() " + RAISE,
                    "create function raised() returns int begin " + RAISE + "; return 1; end",
                    "create function top_price() returns int reads sql data return (select max(price) from product)",
                    "create trigger reprice after insert on repricing for each row " + RAISE,
                    "create view cheap as select id, price from product");
        }

        @Test
        void hidden_writes_are_seen() {
            assertSeen(PRICE, "select raised()");
            assertSeen(PRICE, "update maker m join product p on p.id = m.id set p.price = p.price + 1");
            assertSeen(PRICE, "insert into product (id) values (1) on duplicate key update price = price + 1");
            assertSeen(PRICE, "replace product values (1, 1, 800, 0)");
            assertSeen(PRICE, "update cheap set price = price + 1 # it's a view");
            assertSeen(PRICE, "/*!50000 " + RAISE + " */");
            assertSeen(
                    PRICE,
                    () -> writer.inTransaction(status -> {
                        writer.sql().update(RAISE);
                        writer.sql().execute("truncate visit");
                        assertThat(reader.ask(PRICE))
                                .as("after an implicit commit")
                                .isEqualTo(truth(PRICE));
                    }));
        }

        @Test
        void only_a_switch_to_another_database_ends_the_caching() {
            try (var shop = Instance.start(Instance.settings(store, database.url(), "product"), List.of())) {
                shop.sql().execute("use `shop`");
                shop.fill(PRICE);

                shop.sql().execute("use information_schema; use shop");

                assertThat(List.of(shop.hits("select 2"), shop.hits("select 2")))
                        .containsOnly(false);
            }
        }

        @Test
        void a_user_who_may_only_change_rows_sees_the_triggers_or_is_refused() {
            database.asAdmin("grant select, insert, update, delete on shop.* to importer@'127.0.0.1'");
            var settings = Instance.settings(store, database.url("importer", "shop"), "brand,product");
            if (dialect == Dialect.MYSQL) {
                assertThatThrownBy(() -> Instance.start(settings, List.of())).hasMessageContaining("privilege TRIGGER");
                database.asAdmin("grant trigger on shop.* to importer@'127.0.0.1'");
            }
            try (var limited = Instance.start(settings, List.of())) {
                assertSeen(PRICE, () -> limited.sql().update("insert into repricing values (1)"));
                assertSeen(PRICE, () -> limited.sql().update("update cheap set price = price + 1"));
                limited.sql().batchUpdate("insert into maker values (5, 'E')", "insert into brand values (5, 5, 'E')");
                assertSeen("select count(*) from brand", () -> limited.sql().update("delete from maker where id = 5"));
            }
        }
    }

    @Nested
    class Mariadb extends OfMysql {
        Mariadb() {
            super(Dialect.MARIADB);
        }
    }

    @Nested
    class Mysql extends OfMysql {
        Mysql() {
            super(Dialect.MYSQL);
        }

        @Test
        void outside_changes_are_refused() {
            var settings = Instance.settings(store, database.url(), "product");

            assertThatThrownBy(() -> Instance.start(settings, List.of(), "concord.database.max-lag=1s"))
                    .hasMessageContaining("only on PostgreSQL and MariaDB");
        }
    }
}
