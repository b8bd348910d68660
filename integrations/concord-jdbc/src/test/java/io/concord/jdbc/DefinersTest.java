package io.concord.jdbc;

import static io.concord.jdbc.PoolUnderTest.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Another user of MariaDB has installed the triggers, and the application may not list the users. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class DefinersTest {
    private static final String DROP = "drop user importer@'127.0.0.1'";
    private static final String TOTAL = "select sum(price) from product";
    private static final String FAILURE = "Writes fail";
    private static final String DOUBT = "could not test";

    @AutoClose
    private final EmbeddedConcord store = EmbeddedConcord.start();

    @AutoClose
    private final Server database = new Server(Dialect.MARIADB);

    DefinersTest() throws Exception {
        database.asAdmin("grant all on shop.* to importer@'127.0.0.1'");
        database.run(List.of(
                "create table product (id serial, price int, doubled int as (price * 2)) with system versioning",
                "create table coupon (id int) engine=MyISAM",
                "insert into product (price) values (10)"));
        start(
                        "always",
                        "spring.datasource.url=" + database.url("importer", "shop"),
                        "concord.database.tables=product,coupon")
                .close();
    }

    private Instance start(String initialization, String... more) {
        var settings = new ArrayList<>(Instance.settings(store, database.url(), "product"));
        settings.add("concord.database.initialize-schema=" + initialization);
        return Instance.start(settings, List.of(), more);
    }

    private void write() {
        database.run(List.of(
                "insert into coupon values (1)",
                "delete from product",
                "insert into product (price) values (20)",
                "update product set price = 21"));
    }

    private void assertFollows(Instance shop) {
        shop.fill(TOTAL);
        write();
        await().until(() -> shop.ask(TOTAL).equals("[21]"));
    }

    private List<String> definers() {
        return database.outside()
                .query("select distinct definer from information_schema.triggers", (row, number) -> row.getString(1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {DROP, "revoke insert on shop.* from importer@'127.0.0.1'", "delete from shop.product;" + DROP})
    void always_repairs_the_triggers_of_listed_and_unlisted_tables(String damage) {
        database.asAdmin(damage);
        assertThatThrownBy(this::write).hasStackTraceContaining("importer");

        try (var shop = start("always")) {
            assertThat(definers()).containsExactly("shop@127.0.0.1");
            assertFollows(shop);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "always"})
    void the_log_has_the_repair_that_the_application_may_not_run(String initialization, CapturedOutput log) {
        database.asAdmin(DROP);
        if (initialization.equals("always")) {
            database.asAdmin("revoke trigger on shop.* from shop@'127.0.0.1'");
        }

        try (var shop = start(initialization)) {
            var error = log.getOut()
                    .lines()
                    .dropWhile(line -> !line.contains(FAILURE))
                    .toList();
            assertThat(error).first().asString().contains("ERROR", "importer", "1449");
            assertThatThrownBy(this::write).hasStackTraceContaining("importer");

            error.stream()
                    .skip(1)
                    .takeWhile(line -> line.endsWith(";"))
                    .forEach(sql -> database.asAdmin("use shop;" + sql));

            assertFollows(shop);
        }
    }

    @Test
    void working_triggers_and_their_tables_stay_unchanged(CapturedOutput log) {
        var history = "select *, row_start from product for system_time all";
        var before = database.outside().queryForList(history);

        start("always").close();

        assertThat(definers()).containsExactly("importer@127.0.0.1");
        assertThat(database.outside().queryForList(history)).isEqualTo(before);
        assertThat(log).doesNotContain(FAILURE, DOUBT);
    }

    @Test
    void the_test_does_nothing_that_a_rollback_cannot_undo(CapturedOutput log) {
        database.run(List.of(
                "insert into coupon values (1)",
                "create trigger audit before update on product for each row insert into coupon values (2)"));

        start("never").close();

        assertThat(database.outside().queryForList("select * from coupon")).hasSize(1);
        assertThat(log).containsOnlyOnce(DOUBT).doesNotContain(FAILURE);
    }

    @Test
    void a_locked_row_delays_the_repair_and_not_the_start() throws Exception {
        database.asAdmin(DROP);
        try (var reader = DriverManager.getConnection(database.url())) {
            execute(reader, "begin; select * from product for update");

            try (var shop = start("always")) {
                assertThat(definers()).containsExactly("importer@127.0.0.1");
                execute(reader, "commit");

                await().atMost(Duration.ofSeconds(30)).until(() -> definers().equals(List.of("shop@127.0.0.1")));
                assertFollows(shop);
            }
        }
    }
}
