package io.concord.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.net.SocketTimeoutException;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class LateCommitsTest {
    private static final String PRICE = "select price from product";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_write_that_commits_after_its_timeout_is_evicted(boolean writerStops) throws Exception {
        try (var database = new Server(Dialect.POSTGRESQL);
                var store = EmbeddedConcord.start()) {
            database.run(List.of("create table product (price int)", "insert into product values (10)"));
            var settings = Instance.settings(store, database.url(), "product");
            try (var reader = Instance.start(settings, List.of());
                    var writer = Instance.start(settings, List.of());
                    var lock = DriverManager.getConnection(database.url())) {
                lock.setAutoCommit(false);
                PoolUnderTest.execute(lock, PRICE + " for update");
                try (var connection = writer.bean(DataSource.class).getConnection()) {
                    connection.setNetworkTimeout(Runnable::run, 1_000);
                    assertThatThrownBy(() -> PoolUnderTest.execute(connection, "update product set price = 11"))
                            .hasRootCauseInstanceOf(SocketTimeoutException.class);
                }
                reader.fill(PRICE);
                if (writerStops) {
                    writer.context().close();
                    reader.fill(PRICE);
                }

                lock.commit();

                await().atMost(Duration.ofSeconds(40))
                        .until(() -> reader.ask(PRICE).equals("[11]"));
            }
        }
    }
}
