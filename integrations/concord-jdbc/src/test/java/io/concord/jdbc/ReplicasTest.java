package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jdbc.Instance.Style;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** The default of the application's router is a replica. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class ReplicasTest {
    private static final String PRICE = "select price from product";
    private static final String BRANDS = "select count(*) from brand";
    private static final String RAISE = "update product set price = price + 1";
    private static final List<String> SCHEMA = List.of(
            "create table product (price int)", "create table brand (id int)", "insert into product values (10)");
    private static final ThreadLocal<String> TARGET = ThreadLocal.withInitial(() -> "replica");

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final EmbeddedConcord store = open(EmbeddedConcord.start());

    static class Router extends AbstractRoutingDataSource implements DisposableBean {
        Router(@Value("${spring.datasource.url}") String primary, @Value("${replica}") String replica) {
            setTargetDataSources(Map.of("primary", pool(primary), "replica", pool(replica)));
        }

        private static DataSource pool(String url) {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(1);
            return pool;
        }

        @Override
        protected Object determineCurrentLookupKey() {
            return TARGET.get();
        }

        @Override
        public void destroy() {
            getResolvedDataSources().values().forEach(pool -> ((HikariDataSource) pool).close());
        }
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }

    @AfterEach
    void stop() throws Exception {
        TARGET.remove();
        for (var resource : opened) {
            resource.close();
        }
    }

    private Server server(Dialect dialect) throws Exception {
        var server = open(new Server(dialect));
        server.run(SCHEMA);
        return server;
    }

    private Instance start(Server primary, Server replica, String... more) {
        var settings = new ArrayList<>(Instance.settings(store, primary.url(), "product,brand"));
        settings.add("replica=" + replica.url());
        return open(Instance.start(settings, List.of(Router.class), more));
    }

    private static void raise(Instance shop) {
        new JdbcTemplate(Objects.requireNonNull(
                        shop.bean(Router.class).getResolvedDataSources().get("primary")))
                .update(RAISE);
    }

    private static void assertMisses(Instance shop) {
        await().pollInSameThread().during(Duration.ofMillis(500)).until(() -> !shop.hits(PRICE));
    }

    @Nested
    class Postgresql {
        private final Server primary = server(Dialect.POSTGRESQL);
        private final Server replica = open(primary.replica());

        Postgresql() throws Exception {}

        private void pause() {
            replica.asAdmin("select pg_wal_replay_pause()");
            await().until(() -> "paused"
                    .equals(replica.outside().queryForObject("select pg_get_wal_replay_pause_state()", String.class)));
        }

        private void resume() {
            replica.asAdmin("select pg_wal_replay_resume()");
            await().until(() -> replica.outside()
                    .queryForList(PRICE)
                    .equals(primary.outside().queryForList(PRICE)));
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void a_load_is_cached_once_the_replica_has_the_changes_of_its_tables(boolean isOutside) {
            var shop =
                    start(primary, replica, "concord.database.initialize-schema=" + (isOutside ? "always" : "never"));
            shop.fill(PRICE);
            pause();

            if (isOutside) {
                primary.run(List.of(RAISE));
            } else {
                raise(shop);
            }

            assertMisses(shop);
            shop.fill(BRANDS);
            resume();
            shop.fill(PRICE);
            assertThat(shop.ask(PRICE)).isEqualTo("[11]");
        }

        @ParameterizedTest
        @CsvSource({"read committed, " + PRICE, "repeatable read, select 1"})
        void a_transaction_that_has_read_lagging_data_stores_nothing(String isolation, String firstQuery) {
            var shop = start(primary, replica);
            var other = start(primary, replica);
            shop.fill(PRICE);
            pause();
            raise(shop);

            shop.inTransaction(status -> {
                shop.sql().execute("set transaction isolation level " + isolation);
                var inSession = shop.loadOf(firstQuery).get();
                resume();
                CompletableFuture.runAsync(() -> other.fill(PRICE)).join();
                shop.call(
                        Style.PLAIN,
                        PRICE,
                        () -> inSession + " " + shop.loadOf(PRICE).get());
            });

            var result = new AtomicReference<Object>();
            shop.fill(Style.PLAIN, PRICE, () -> {
                shop.inTransaction(status -> {
                    shop.sql().execute("set transaction isolation level " + isolation);
                    result.set(shop.loadOf(PRICE).get());
                });
                return result.get();
            });
            assertThat(shop.ask(PRICE)).isEqualTo("[11]");
        }

        @Test
        void a_replica_that_cannot_be_compared_is_not_cached(CapturedOutput log) throws Exception {
            assertMisses(start(replica, replica));
            assertMisses(start(server(Dialect.POSTGRESQL), replica));

            primary.asAdmin("revoke execute on function pg_last_wal_replay_lsn from public", RAISE);
            resume();
            var shop = start(primary, replica);
            await().until(() -> {
                shop.inTransaction(status -> assertThat(shop.hits(PRICE)).isFalse());
                return log.getOut().contains("does not tell its position");
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void elsewhere_only_loads_from_the_primary_are_cached(Dialect dialect, CapturedOutput log) throws Exception {
        var primary = server(dialect);
        var replica = server(dialect);
        replica.asAdmin(
                dialect == Dialect.MYSQL
                        ? "set global read_only = 1"
                        : "change master to master_host = '127.0.0.1', master_port = " + primary.port());
        var shop = start(primary, replica);

        TARGET.set("primary");
        shop.fill(BRANDS);
        TARGET.set("replica");

        assertMisses(shop);
        assertThat(log).contains("Only replicas of PostgreSQL are followed");
    }
}
