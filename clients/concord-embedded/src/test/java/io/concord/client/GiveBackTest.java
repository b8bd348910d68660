package io.concord.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only server stops. Its time stands still meanwhile, so it returns with everything that the clients have given up. */
@Tag("wide")
class GiveBackTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration SOON = Duration.ofSeconds(2);
    private static final Duration HOUR = Duration.ofHours(1);

    private final List<Concord> clients = new ArrayList<>();
    private final Path disk;
    private final URI endpoint;
    private volatile String token;
    private EmbeddedConcord store;

    GiveBackTest(@TempDir Path disk) throws Exception {
        this.disk = disk;
        store = server(disk).start();
        endpoint = URI.create(store.endpoint());
        token = lastingToken(store);
    }

    @AfterEach
    void close() {
        clients.forEach(Concord::close);
        store.close();
    }

    private Concord client() {
        var client = Concord.builder()
                .endpoints(endpoint.toString())
                .token(() -> token)
                .timeout(SOON)
                .connect();
        clients.add(client);
        await().atMost(PATIENCE).ignoreExceptions().until(() -> places(client, "none/") == 0);
        return client;
    }

    private static EmbeddedConcord.Builder server(Path directory) {
        return EmbeddedConcord.builder().directory(directory);
    }

    /** The store's own token changes with each start. */
    private static String lastingToken(EmbeddedConcord server) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(server.endpoint() + "/v1/tokens"))
                .header("Authorization", "Bearer " + server.token())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"name\":\"shop\",\"groups\":[\"concord-writer\"],\"lifetime\":\"1h\"}"));
        return HttpClient.newHttpClient()
                .send(request.build(), HttpResponse.BodyHandlers.ofString())
                .body()
                .replaceAll(".*\"token\":\"([^\"]+)\".*", "$1");
    }

    private void start(Path directory) {
        store = server(directory).port(endpoint.getPort()).start();
    }

    private static int places(Concord client, String prefix) {
        return client.entries().listAsync(prefix).join().size();
    }

    private static void soon(Callable<Boolean> condition) {
        await().atMost(SOON).pollInterval(Duration.ofMillis(20)).until(condition);
    }

    @Test
    void elections_and_locks_go_on_within_two_seconds_after_an_outage_of_25_seconds() {
        var terms = new CopyOnWriteArrayList<HeldLock>();
        var one = client();
        var other = client();
        var closed = one.locks().acquire("closed", Duration.ZERO);
        var waiting = other.locks().acquireAsync("closed", HOUR);
        var stillInUse = other.locks().acquire("in-use", Duration.ZERO);
        Stream.of(one, other).forEach(client -> client.elections().campaign("scheduler", "node", terms::add));
        await().atMost(PATIENCE)
                .until(() -> terms.size() == 1 && places(one, "elections/") == 2 && places(one, "locks/") == 3);

        store.close();
        closed.closeAsync();
        await().during(Duration.ofSeconds(25)).atMost(PATIENCE).until(() -> !waiting.isDone());
        start(disk);

        soon(() -> terms.size() == 2 && waiting.isDone());
        assertThat(List.of(terms.get(0), stillInUse)).noneMatch(HeldLock::isHeld);
        var observer = store.connect();
        await().atMost(Duration.ofSeconds(10)).until(() -> places(observer, "locks/in-use/") == 0);
        assertThat(List.of(terms.get(1), waiting.join())).allMatch(HeldLock::isHeld);
        assertThat(observer.locks().tryAcquire("closed")).isEmpty();
    }

    @Test
    void a_lease_a_lock_and_an_instance_that_are_closed_during_an_outage_end_after_it() {
        var client = client();
        var lease = client.leases().grant(HOUR);
        client.entries().put("online/alice", "node-7", Ttl.of(lease));
        var instance = client.services().register(new Instance("cart", "first", "10.0.0.7", 8080, Map.of()));
        var lock = client.locks().with(Ttl.of(Duration.ofSeconds(5))).acquire("report", Duration.ZERO);

        store.close();
        lease.close();
        instance.close();
        await().atMost(PATIENCE).until(() -> !lock.isHeld());
        lock.close();
        start(disk);

        var observer = store.connect();
        soon(() -> places(observer, "") == 0);
    }

    @Test
    void a_late_release_spares_the_lease_and_the_lock_of_a_new_cluster(@TempDir Path newDisk) throws Exception {
        var client = client();
        var oldLease = client.leases().grant(HOUR);
        var oldLock = client.locks().with(Ttl.of(HOUR)).acquire("report", Duration.ZERO);
        store.close();
        // The new cluster gives the same numbers to another client.
        try (var next = server(newDisk).start()) {
            token = lastingToken(next);
            var other = Concord.builder()
                    .endpoints(next.endpoint())
                    .token(token)
                    .timeout(SOON)
                    .connect();
            clients.add(other);
            await().atMost(PATIENCE).ignoreExceptions().until(() -> places(other, "none/") == 0);
            var lease = other.leases().grant(HOUR);
            var lock = other.locks().with(Ttl.of(HOUR)).acquire("report", Duration.ZERO);
            assertThat(List.of(lease.id(), lock.token())).containsExactly(oldLease.id(), oldLock.token());
            other.entries().put("online/bob", "node-8", Ttl.of(lease));
        }

        oldLease.close();
        assertThat(oldLock.closeAsync()).failsWithin(PATIENCE);
        start(newDisk);

        await().during(SOON.multipliedBy(2)).atMost(PATIENCE).ignoreExceptions().until(() -> places(client, "") == 2);
    }
}
