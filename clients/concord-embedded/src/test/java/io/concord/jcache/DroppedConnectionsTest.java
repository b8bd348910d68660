package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cache.cluster.Exceptions;
import io.concord.embedded.EmbeddedConcord;
import io.concord.settings.ClientSettings;
import io.concord.transport.HttpStoreConnection;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gateway silently drops the open connections, while new ones work. */
class DroppedConnectionsTest {
    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final Gateway gateway = new Gateway(URI.create(store.endpoint()).getPort());
    private final ArrayDeque<AutoCloseable> open = new ArrayDeque<>(List.of(gateway, store));

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void an_eviction_does_not_wait_for_the_timeout_of_its_request() throws IOException {
        var reader = instance(store.endpoint());

        assertEvictsWithin(Duration.ofSeconds(4), behindGateway(1), reader);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"1, false", "3, false", "1, true", "3, true"})
    void an_eviction_waits_for_two_seconds_at_most(int endpoints, boolean dropsReader) throws IOException {
        var reader = dropsReader ? behindGateway(endpoints) : instance(store.endpoint());

        assertEvictsWithin(Duration.ofSeconds(2), behindGateway(endpoints), reader);
    }

    @Tag("long")
    @Test
    void a_timeout_begins_again_if_a_new_connection_reaches_the_leader() throws IOException {
        // The first request of a JVM loads classes, which can take longer than the attempt.
        instance(store.endpoint());
        var connection = connect(endpoints(1));
        open.push(connection);
        var expired = new CompletableFuture<Long>();
        long began = System.nanoTime();

        connection.afterTimeout(connection.timer(), () -> expired.complete(System.nanoTime() - began));

        assertThat(Duration.ofNanos(expired.join()))
                .isGreaterThanOrEqualTo(connection.timeout().multipliedBy(2));
    }

    private void assertEvictsWithin(Duration limit, LocalInstance writer, LocalInstance reader) {
        reader.load("tea", 10);

        gateway.dropConnections();
        var evicted = writer.results.evict("tea");

        assertThat(evicted).succeedsWithin(limit);
        assertThat(reader.load("tea", 12)).isEqualTo(12);
    }

    private LocalInstance behindGateway(int endpoints) throws IOException {
        int before = gateway.standing();
        var instance = instance(endpoints(endpoints));
        await().atMost(LocalInstance.PATIENCE).until(() -> gateway.standing() > before);
        return instance;
    }

    private String endpoints(int count) throws IOException {
        var all = new ArrayList<String>();
        while (all.size() < count) {
            all.add(gateway.newEndpoint());
        }
        return String.join(",", all);
    }

    private LocalInstance instance(String endpoints) {
        var connection = connect(endpoints);
        open.push(connection);
        var instance = LocalInstance.direct(connection);
        open.push(instance.manager);
        return instance.leased();
    }

    private HttpStoreConnection connect(String endpoints) {
        var loader = getClass().getClassLoader();
        var properties = new Properties();
        properties.setProperty("concord.client.endpoints", endpoints);
        properties.setProperty("concord.client.token", store.token());
        properties.setProperty("concord.client.timeout-millis", "5000");
        return HttpStoreConnection.openForCaches(
                ClientSettings.read(new ConcordCachingProvider().getDefaultURI(), properties, loader),
                loader,
                Exceptions::of);
    }
}
