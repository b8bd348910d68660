package io.concord.jdbc;

import static io.concord.jdbc.PoolUnderTest.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Without triggers, Concord borrows connections of the application to read the catalog. */
@ExtendWith(OutputCaptureExtension.class)
class BorrowingTest {
    private final Server database = new Server(Dialect.H2);
    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final List<Instance> instances = new ArrayList<>();

    BorrowingTest() throws Exception {
        database.run(List.of("create table product (price int)", "create table payment (total int)"));
    }

    @AfterEach
    void stop() throws IOException {
        instances.forEach(Instance::close);
        store.close();
        database.close();
    }

    private Instance start(List<Class<?>> beans, String... settings) {
        var instance = Instance.start(Instance.settings(store, database.url(), "product"), beans, settings);
        instances.add(instance);
        return instance;
    }

    @Test
    void a_connection_goes_back_with_its_settings() throws SQLException {
        var shop = start(
                List.of(PoolUnderTest.Beans.class),
                "pool=TOMCAT",
                "spring.datasource.url=" + database.url() + ";QUERY_TIMEOUT=7000");

        try (var connection = shop.bean(DataSource.class).getConnection();
                var statement = connection.createStatement()) {
            assertThat(List.<Object>of(
                            connection.getAutoCommit(),
                            connection.getTransactionIsolation(),
                            statement.getQueryTimeout()))
                    .containsExactly(false, Connection.TRANSACTION_SERIALIZABLE, 7);
        }
    }

    static class Abandoning {
        Abandoning(JdbcTemplate sql) {
            sql.update("insert into payment values (1)");
        }
    }

    @Test
    void a_write_that_the_last_borrower_abandoned_is_not_committed() {
        start(List.of(PoolUnderTest.Beans.class, Abandoning.class), "pool=TOMCAT");

        assertThat(database.outside().queryForList("select * from payment")).isEmpty();
    }

    /** An instance that stops exchanging them loses its hits after some minutes. */
    @Test
    @Tag("wide")
    void the_lists_of_tables_are_exchanged_while_the_pool_is_full(CapturedOutput log) throws SQLException {
        var pool = start(List.of(PoolUnderTest.Beans.class), "pool=HIKARI").bean(HikariDataSource.class);
        try (var only = pool.getConnection()) {
            execute(only, "create table coupon (id int)");
            await().until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);

            start(List.of(), "concord.database.tables=product,coupon");

            await().until(() -> log.getOut().contains("Other instances follow the tables [coupon]"));
        }
    }

    static class SharedConnection {
        @Bean
        DataSource dataSource(@Value("${spring.datasource.url}") String url) {
            return new SingleConnectionDataSource(url, true);
        }
    }

    @Test
    void a_source_that_gives_all_threads_the_same_connection_is_refused() {
        assertThatThrownBy(() -> start(List.of(SharedConnection.class))).hasMessageContaining("Use a pool");
    }
}
