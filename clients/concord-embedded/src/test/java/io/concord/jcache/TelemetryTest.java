package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.IndeterminateException;
import io.concord.client.RefusedException;
import io.concord.client.UnavailableException;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.api.ConcordCaches;
import io.concord.telemetry.ClusterListener;
import io.concord.telemetry.ClusterStatus;
import io.concord.telemetry.OperationEvent;
import io.concord.telemetry.OperationEvent.Outcome;
import io.concord.telemetry.OperationListener;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TelemetryTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration OFTEN = Duration.ofMillis(100);

    private final LocalManagers managers = new LocalManagers();
    private final EmbeddedConcord store = managers.store;
    private final Concord concord = store.connect();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final Deque<ClusterStatus> statuses = new ConcurrentLinkedDeque<>();

    @AfterEach
    void close() {
        concord.close();
        managers.close();
    }

    @Test
    void each_operation_has_its_kind_namespace_and_outcome() {
        concord.telemetry().onOperation(this::note);

        concord.createNamespace("shop");
        concord.namespace("shop").put("tea", "3");
        concord.namespace("shop").get("coffee");
        concord.namespace("shop").count("");
        concord.transaction().put("tea", "4").commit();
        assertThatThrownBy(() -> concord.namespace("absent").put("tea", "3")).isInstanceOf(RefusedException.class);
        concord.locks().acquire("nightly", PATIENCE).close();

        awaitSeen("LOCK - SUCCEEDED");
        assertThat(seen)
                .startsWith(
                        "NAMESPACE shop SUCCEEDED",
                        "PUT shop SUCCEEDED",
                        "GET shop SUCCEEDED",
                        "LIST shop SUCCEEDED",
                        "TRANSACTION - SUCCEEDED",
                        "PUT absent REFUSED");
    }

    @Test
    void a_failed_operation_is_one_event_with_the_time_of_all_attempts() {
        var timeout = Duration.ofSeconds(1);
        var events = new CopyOnWriteArrayList<OperationEvent>();
        try (var client = store.client().timeout(timeout).connect()) {
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> client.entries().put("tea", "2"));
            client.telemetry().onOperation(events::add);
            store.dropAnswers(client);

            assertThatThrownBy(() -> client.entries().put("tea", "3")).isInstanceOf(IndeterminateException.class);
            assertThatThrownBy(() -> client.entries().get("tea")).isInstanceOf(UnavailableException.class);

            await().atMost(PATIENCE).until(() -> events.size() >= 2);
            assertThat(events)
                    .extracting(OperationEvent::outcome)
                    .containsExactly(Outcome.INDETERMINATE, Outcome.UNAVAILABLE);
            assertThat(events.get(0).duration()).isBetween(timeout, PATIENCE);
        }
    }

    @Test
    void a_cache_manager_reports_its_evictions_and_no_upkeep() {
        var manager = managers.start();
        manager.unwrap(ConcordCaches.class).telemetry().onOperation(this::note);
        var prices = manager.createCache("prices", LocalManagers.byReference());

        prices.get("tea");
        prices.remove("tea");

        awaitSeen("EVICT prices SUCCEEDED");
        assertThat(seen).filteredOn(event -> event.contains("prices")).hasSize(1);
    }

    @Test
    void a_blocked_listener_delays_no_call_and_learns_how_much_it_has_missed() {
        var release = new CompletableFuture<Boolean>();
        var delivered = new AtomicLong();
        var dropped = new AtomicLong();
        concord.telemetry().onOperation(new OperationListener() {
            @Override
            public void onOperation(OperationEvent operation) {
                release.join();
                delivered.incrementAndGet();
            }

            @Override
            public void onDropped(long count) {
                dropped.addAndGet(count);
            }
        });

        for (int round = 0; round < 9; round++) {
            assertThat(CompletableFuture.allOf(IntStream.range(0, 1_000)
                            .mapToObj(key -> concord.entries().getAsync("product-" + key))
                            .toArray(CompletableFuture<?>[]::new)))
                    .succeedsWithin(PATIENCE);
        }
        release.complete(true);

        await().atMost(PATIENCE).until(() -> delivered.get() + dropped.get() == 9_000);
        assertThat(delivered).hasValue(1 + 8_192);
    }

    @Test
    void a_throwing_listener_stays_and_a_removed_one_gets_nothing() {
        concord.telemetry().onOperation(operation -> seen.add("removed")).close();
        concord.telemetry().onOperation(operation -> {
            note(operation);
            throw new AssertionError("broken meter");
        });

        concord.entries().put("tea", "3");
        concord.entries().get("tea");

        awaitSeen("GET default SUCCEEDED");
        assertThat(seen).containsExactly("PUT default SUCCEEDED", "GET default SUCCEEDED");
    }

    @Test
    void closing_the_client_ends_the_thread_of_a_listener() throws Exception {
        var called = new CompletableFuture<Thread>();
        concord.telemetry().onOperation(operation -> called.complete(Thread.currentThread()));
        concord.entries().get("tea");
        var thread = called.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);

        concord.close();

        await().atMost(PATIENCE).until(() -> !thread.isAlive());
    }

    @Test
    void a_token_for_one_namespace_gets_the_size_and_the_snapshot() throws Exception {
        var token = new AtomicReference<>("expired");
        try (var client = Concord.builder()
                .endpoints(store.endpoint())
                .token(() -> String.valueOf(token.get()))
                .connect()) {
            follow(client);
            await().atMost(PATIENCE)
                    .until(() -> seen.toString().contains(store.endpoint())
                            && seen.toString().contains("unauthorized"));

            var grant =
                    "{\"name\":\"shop\",\"lifetime\":\"1h\",\"grants\":[{\"namespace\":\"shop\",\"key\":\"**\",\"verbs\":[\"read\"]}]}";
            token.set(Operator.post(store, "tokens", grant).get("token").text());
            concord.entries().put("manual", "x".repeat(100_000));
            long index =
                    Operator.post(store, "cluster/snapshot", "").get("index").number();

            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(statuses.getLast().store().snapshotIndex())
                            .hasValue(index));
            assertThat(statuses.getLast().store().memoryBytes()).isGreaterThan(100_000);
            assertThat(statuses.getLast().store().entries()).isEmpty();
        }
    }

    @Test
    void an_interval_that_would_flood_the_cluster_is_refused() {
        assertThatThrownBy(() -> concord.telemetry().onCluster(Duration.ZERO, new ClusterListener() {}))
                .hasMessage("the interval is 0 ms; use at least 100 ms");
    }

    @Test
    void the_first_example_feeds_micrometer() {
        var registry = new SimpleMeterRegistry();
        concord.telemetry()
                .onOperation(operation -> Timer.builder("store.operations")
                        .tag("kind", operation.kind().name())
                        .tag("namespace", operation.namespace().orElse(""))
                        .tag("outcome", operation.outcome().name())
                        .register(registry)
                        .record(operation.duration()));

        concord.entries().put("tea", "3");

        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> registry.get("store.operations")
                                .tag("kind", "PUT")
                                .timer()
                                .count()
                        == 1);
    }

    @Test
    void the_second_example_alerts_on_a_new_leader() {
        var outage = store.makeUnavailable();
        concord.telemetry().onCluster(Duration.ofSeconds(2), new ClusterListener() {
            @Override
            public void onLeaderChange(ClusterStatus before, ClusterStatus now) {
                alert(now.leader().map(id -> "Concord has a new leader: " + id).orElse("Concord has no leader"));
            }
        });
        // The example does not show its first status, so a later listener with a longer interval stands for it.
        concord.telemetry().onCluster(Duration.ofSeconds(3), new ClusterListener() {
            @Override
            public void onStatus(ClusterStatus now) {
                statuses.add(now);
            }
        });
        await().atMost(PATIENCE).until(() -> statuses.size() > 1);

        outage.close();

        awaitSeen("Concord has a new leader: " + statuses.getLast().node());
        assertThat(seen).hasSize(1);
    }

    @Test
    void the_manual_shows_these_examples() throws IOException {
        var source = Files.readString(Path.of("src/test/java/io/concord/jcache/TelemetryTest.java"));
        var blocks = Pattern.compile("(?s)```java(.*?)```")
                .matcher(Files.readString(Path.of("../../docs/reference/client-telemetry.md")));

        assertThat(blocks.results())
                .hasSize(2)
                .allSatisfy(block -> assertThat(source).containsIgnoringWhitespaces(block.group(1)));
    }

    private void follow(Concord client) {
        client.telemetry().onCluster(OFTEN, new ClusterListener() {
            @Override
            public void onStatus(ClusterStatus now) {
                statuses.add(now);
            }

            @Override
            public void onNoStatus(String reason) {
                seen.add(reason);
            }
        });
    }

    private void alert(String text) {
        seen.add(text);
    }

    private void note(OperationEvent operation) {
        seen.add(operation.kind() + " " + operation.namespace().orElse("-") + " " + operation.outcome());
    }

    private void awaitSeen(String event) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(seen).contains(event));
    }
}
