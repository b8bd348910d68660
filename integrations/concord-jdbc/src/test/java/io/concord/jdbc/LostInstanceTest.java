package io.concord.jdbc;

import static io.concord.jdbc.OutsideChangesTest.afterMaxLag;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.DataAccessException;

/** An instance can lose its network after any request, while the database keeps its session. */
@Tag("long")
class LostInstanceTest {
    private static final String PRICE = "select price from product";
    private static final String RAISE = "update product set price = price + 1";

    @AutoClose
    private final EmbeddedConcord store = EmbeddedConcord.start();

    private volatile Consumer<String> beforeRequest = request -> {};

    private static Server create(Dialect dialect) throws Exception {
        var database = new Server(dialect);
        database.run(List.of("create table product (price int)", "insert into product values (10)"));
        return database;
    }

    private PausingProxy networkOf(Server database) throws IOException {
        return new PausingProxy(
                URI.create("tcp://127.0.0.1:" + database.port()), request -> beforeRequest.accept(request));
    }

    private static String url(Server database, PausingProxy network) {
        return database.url()
                .replace(
                        ":" + database.port(),
                        ":" + URI.create(network.endpoint()).getPort());
    }

    private Instance start(Dialect dialect, String url, String... more) {
        var settings = new ArrayList<>(Instance.settings(store, url, "product"));
        settings.add("spring.datasource.hikari.maximum-pool-size=1");
        if (dialect != Dialect.MYSQL) {
            settings.add("concord.database.initialize-schema=always");
            settings.add("concord.database.max-lag=" + OutsideChangesTest.MAX_LAG);
        }
        return Instance.start(settings, List.of(), more);
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, true, ''",
        "POSTGRESQL, false, ''",
        "POSTGRESQL, false, &preferQueryMode=simple",
        "POSTGRESQL, false, &autosave=always&defaultRowFetchSize=1",
        "MARIADB, true, ''",
        "MARIADB, false, &allowMultiQueries=false&sessionVariables=completion_type=1",
        "MYSQL, false, ''"
    })
    void no_lock_is_held_between_two_requests(Dialect dialect, boolean autoCommit, String options) throws Exception {
        var awaitedWithLocks = new CopyOnWriteArrayList<String>();
        try (var database = create(dialect);
                var network = networkOf(database)) {
            if (dialect == Dialect.MARIADB) {
                // The start tests a trigger of another definer.
                database.asAdmin("create trigger shop.concord_update_product after update on shop.product for each row"
                        + " insert into concord_changes (table_name, operation) values ('product', 1)");
            }
            beforeRequest = request -> {
                if (awaitedWithLocks.isEmpty() && hasLocks(database)) {
                    awaitedWithLocks.add(request);
                }
            };

            var shop = start(
                    dialect, url(database, network) + options, "spring.datasource.hikari.auto-commit=" + autoCommit);
            try (shop) {
                if (dialect != Dialect.MYSQL) {
                    database.run(List.of(RAISE));
                    awaitEmptyChangeTable(database);
                }

                assertThat(awaitedWithLocks).isEmpty();
            }
        }
    }

    /** On PostgreSQL, even a snapshot delays a new index. */
    private static boolean hasLocks(Server database) {
        if (!database.dialect.isMysql()) {
            return !database.outside()
                    .queryForList("select 1 from pg_stat_activity where state = 'idle in transaction'")
                    .isEmpty();
        }
        try {
            // The change table may not exist yet, so it comes last.
            database.run(
                    List.of("set lock_wait_timeout = 2; lock tables product write; lock tables concord_changes write"));
            return false;
        } catch (DataAccessException e) {
            return String.valueOf(e.getMostSpecificCause().getMessage()).contains("Lock wait timeout");
        }
    }

    private static void awaitEmptyChangeTable(Server database) {
        await().untilAsserted(() -> assertThat(database.outside().queryForList("select id from concord_changes"))
                .hasSize(1));
    }

    /** A delete of rows that are gone locks the gap in which MariaDB inserts the next rows. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void writers_and_other_instances_go_on_after_a_loss_at_the_delete(Dialect dialect) throws Exception {
        try (var database = create(dialect);
                var network = networkOf(database);
                var healthy = start(dialect, database.url());
                var lost = start(dialect, url(database, network))) {
            var writer = database.outside();
            writer.setQueryTimeout(5);
            var isDeleting = new AtomicBoolean();
            healthy.context().stop();
            beforeRequest = request -> {
                if (request.matches("(?s).*delete (c )?from .*concord_changes.*") && !isDeleting.getAndSet(true)) {
                    network.pause();
                    awaitEmptyChangeTable(database);
                }
            };
            try {
                writer.update(RAISE);
                await().untilTrue(isDeleting);
                healthy.context().start();
                awaitEmptyChangeTable(database);
                afterMaxLag(() -> healthy.fill(PRICE));

                writer.update(RAISE);

                afterMaxLag(() -> assertThat(healthy.ask(PRICE)).isEqualTo("[12]"));
                healthy.fill(PRICE);
            } finally {
                network.resume();
            }
            lost.fill(PRICE);
            assertThat(lost.ask(PRICE)).isEqualTo("[12]");
        }
    }
}
