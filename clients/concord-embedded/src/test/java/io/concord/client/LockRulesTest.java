package io.concord.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of the page Coordination on the real server. {@code LockSimulationTest} checks them under faults. */
@ConcordTest
@Tag("wide")
class LockRulesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration HOUR = Duration.ofHours(1);

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final EmbeddedConcord store;
    private final List<String> heard = new CopyOnWriteArrayList<>();

    LockRulesTest(EmbeddedConcord store) {
        this.store = store;
    }

    /** Work whose stop waits for the test. */
    private final class Work implements LeaderListener {
        private final String name;
        private final CompletableFuture<HeldLock> leadership = new CompletableFuture<>();
        private final CompletableFuture<Void> mayStop = new CompletableFuture<>();

        Work(String name) {
            this.name = name;
        }

        @Override
        public void start(HeldLock held) {
            heard.add(name + " starts");
            leadership.complete(held);
        }

        @Override
        public void stop() {
            heard.add(name + " stops");
            mayStop.join();
            heard.add(name + " has stopped");
        }
    }

    private static void awaitPlaces(Concord concord, String prefix, int places) {
        await().atMost(PATIENCE)
                .until(() -> concord.entries().listAsync(prefix).join().size() == places);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leadership", "registration", "client", "lease"})
    void the_next_leader_starts_only_after_a_slow_stop(String closed, Concord other) {
        var concord = store.client().timeout(Duration.ofSeconds(2)).connect();
        var lease = await().ignoreExceptions().until(() -> concord.leases().grant(HOUR), Lease::isAlive);
        var old = new Work("old");
        var next = new Work("next");
        next.mayStop.complete(null);
        var registration = concord.elections().with(Ttl.of(lease)).campaign("scheduler", "old", old);
        var leadership = old.leadership.join();
        other.elections().campaign("scheduler", "next", next);
        awaitPlaces(other, "elections/scheduler/", 2);

        // Each returns after the client's timeout, while the stop goes on.
        switch (closed) {
            case "leadership" -> leadership.close();
            case "registration" -> registration.close();
            case "lease" -> lease.close();
            default -> concord.close();
        }

        assertThat(other.elections().leader("scheduler")).map(Leader::value).contains("old");
        assertThat(leadership.isHeld()).isFalse();
        old.mayStop.complete(null);
        assertThat(next.leadership).succeedsWithin(PATIENCE);
        assertThat(heard).containsExactly("old starts", "old stops", "old has stopped", "next starts");
        concord.close();
    }

    @Test
    void a_function_is_told_once_when_it_throws_and_once_when_its_candidacy_ends(Concord concord) {
        var terms = new AtomicInteger();
        var candidate = concord.elections().campaign("scheduler", "node-7", leadership -> {
            int term = terms.incrementAndGet();
            leadership.lost().thenRun(() -> heard.add("stop " + term));
            heard.add("start " + term);
            if (term == 1) {
                throw new IllegalStateException("a later step of the start fails");
            }
        });
        await().atMost(PATIENCE).until(() -> heard.contains("start 2"));

        candidate.close();

        assertThat(heard).containsExactly("start 1", "stop 1", "start 2", "stop 2");
    }

    @Test
    void a_client_starts_no_term_before_its_last_one_has_stopped(Concord concord) {
        var old = new Work("old");
        var next = new Work("next");
        next.mayStop.complete(null);
        concord.elections().campaign("scheduler", "old", old);
        old.leadership.join();
        concord.elections().campaign("scheduler", "next", next);
        awaitPlaces(concord, "elections/scheduler/", 2);

        // In the background, because it waits for the stop.
        new Thread(() -> store.revokeLeadership("scheduler")).start();

        await().during(Duration.ofMillis(300))
                .atMost(PATIENCE)
                .until(() -> heard.equals(List.of("old starts", "old stops")));
        old.mayStop.complete(null);
        assertThat(next.leadership).succeedsWithin(PATIENCE);
    }

    static Stream<Named<Consumer<CompletableFuture<?>>>> waysToGiveUp() {
        return Stream.of(
                Named.of("cancel", request -> request.cancel(false)),
                Named.of("orTimeout", request -> request.orTimeout(1, TimeUnit.MILLISECONDS)),
                Named.of("completeOnTimeout", request -> request.completeOnTimeout(null, 1, TimeUnit.MILLISECONDS)),
                Named.of(
                        "a cancelled stage",
                        request -> request.thenRun(() -> {}).cancel(false)),
                Named.of(
                        "a later stage that times out",
                        request -> request.thenApply(lock -> lock)
                                .thenRunAsync(() -> {})
                                .orTimeout(1, TimeUnit.MILLISECONDS)));
    }

    @ParameterizedTest
    @MethodSource("waysToGiveUp")
    void a_request_that_is_given_up_leaves_the_queue(
            Consumer<CompletableFuture<?>> giveUp, Concord concord, Concord other) {
        other.locks().acquire("nightly", Duration.ZERO);
        List<CompletableFuture<?>> requests = List.of(
                concord.locks().acquireAsync("nightly", HOUR),
                concord.locks().with(Ttl.of(HOUR)).tryAcquireAsync("nightly", HOUR));
        awaitPlaces(other, "locks/nightly/", 3);

        requests.forEach(giveUp);

        awaitPlaces(other, "locks/nightly/", 1);
    }

    @Test
    void a_request_goes_on_while_one_stage_still_waits_for_it(Concord concord, Concord other) {
        var lock = other.locks().acquire("nightly", Duration.ZERO);
        var request = concord.locks().acquireAsync("nightly", HOUR);
        var waiting = request.thenApply(HeldLock::isHeld);

        request.thenRun(() -> {}).cancel(false);
        request.copy().cancel(false);
        lock.close();

        assertThat(waiting).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    @Test
    void a_lock_that_comes_after_its_caller_has_gone_another_way_is_released(Concord concord, Concord other) {
        var lock = other.locks().acquire("nightly", Duration.ZERO);
        var timeout = new CompletableFuture<HeldLock>();
        var slow = concord.locks().acquireAsync("nightly", HOUR).thenRun(() -> heard.add("slow"));
        concord.locks().acquireAsync("nightly", HOUR).acceptEither(timeout, held -> heard.add("either " + held));
        awaitPlaces(other, "locks/nightly/", 3);
        timeout.complete(null);
        var handled = slow.exceptionally(failure -> {
            lock.close();
            awaitPlaces(other, "locks/nightly/", 0);
            return null;
        });

        slow.completeExceptionally(new IllegalStateException("the caller gives up"));

        assertThat(handled).isCompleted();
        assertThat(heard).containsExactly("either null");
    }

    @Test
    void a_function_that_ends_its_own_candidacy_is_interrupted(Concord concord) {
        var candidate = new CompletableFuture<Registration>();
        candidate.complete(concord.elections().campaign("scheduler", "node-7", leadership -> {
            candidate.join().close();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                heard.add("interrupted");
            }
        }));

        await().atMost(PATIENCE).until(() -> heard.contains("interrupted"));
        awaitPlaces(concord, "elections/scheduler/", 0);
    }

    @Test
    void a_closed_client_has_released_a_leadership_with_a_time_to_live(Concord other) {
        for (int i = 0; i < 20; i++) {
            var concord = store.connect();
            var leads = new CompletableFuture<HeldLock>();
            concord.elections().with(Ttl.of(HOUR)).campaign("scheduler", "node-7", leads::complete);
            assertThat(leads).succeedsWithin(PATIENCE);

            concord.close();

            assertThat(other.elections().leader("scheduler")).isEmpty();
        }
    }

    @Test
    void a_thread_that_waits_for_the_end_of_a_term_runs_none_of_its_stages(Concord concord) {
        var leads = new CompletableFuture<HeldLock>();
        var candidate = concord.elections().campaign("scheduler", "node-7", leads::complete);
        var lost = leads.join().lost();
        var worker = new Thread(lost::join, "worker");
        lost.thenRun(() -> heard.add(Thread.currentThread().getName()));
        lost.thenRun(() -> await().until(() -> !worker.isAlive()));
        worker.start();
        await().until(() -> worker.getState() == Thread.State.WAITING);

        candidate.close();

        assertThat(heard).hasSize(1).doesNotContain("worker");
    }

    @Test
    void a_time_to_live_does_not_include_the_time_to_wait(Concord concord, Concord other) {
        var lock = concord.locks().with(Ttl.of(Duration.ofSeconds(40))).acquire("nightly", Duration.ofSeconds(50));
        assertThat(lock.remaining()).isLessThanOrEqualTo(Duration.ofSeconds(40));

        store.advance(Duration.ofSeconds(40));

        assertThat(other.locks().tryAcquire("nightly")).isPresent();
    }

    @Test
    void a_renewal_finds_a_released_lock_also_while_the_same_client_waits_for_it(Concord concord, Concord other) {
        var locks = concord.locks().with(Ttl.of(concord.leases().grant(Duration.ofSeconds(9))));
        var lock = locks.acquire("nightly", Duration.ZERO);
        var next = locks.acquireAsync("nightly", HOUR);
        awaitPlaces(other, "locks/nightly/", 2);

        other.entries().list("locks/nightly/").forEach(place -> other.entries().delete(place.key(), lock.token()));

        assertThat(lock.lost()).succeedsWithin(PATIENCE);
        assertThat(next.join().isHeld()).isTrue();
    }

    @Test
    void the_log_has_each_lost_lock_and_registration() {
        var logger = Logger.getLogger("io.concord.client");
        var handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                heard.add(line.getLevel() + " " + line.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(handler);
        try (var concord = store.client().timeout(Duration.ofSeconds(2)).connect()) {
            await().ignoreExceptions()
                    .until(() -> concord.locks().tryAcquire("nightly").isPresent());
            concord.services().register(new Instance("cart", "127.0.0.1", 8080));
            var fault = store.cutOff(concord);

            store.advance(HOUR);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(heard)
                            .anyMatch(line -> line.startsWith("WARNING the lock 'nightly' is lost"))
                            .anyMatch(line -> line.matches("WARNING .*service 'cart' was not renewed.*")));
            fault.close();
        } finally {
            logger.removeHandler(handler);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "orders/42, orders~2F42",
        "a+b@example.org, a+b@example.org",
        "müller, m%C3%BCller",
        "my shop, my%20shop",
        "'a;1?#%\\', a~3B1%3F~23%25~5C",
        ".., ~2E."
    })
    void java_and_http_share_a_name(String name, String inPath, Concord concord) throws Exception {
        var lock = concord.locks().acquire(name, Duration.ZERO);
        var leadership = concord.elections().acquire(name, "node-7", Duration.ZERO);
        concord.services().register(new Instance(name, name, "127.0.0.1", 8080, Map.of()));

        assertThat(lock.name()).isEqualTo(name);
        assertThat(lock.guard(concord.entries()).put("report", "1")).isPositive();
        assertThat(leadership.guard(concord.entries()).put("report", "2")).isPositive();
        assertThat(send("POST", "/v1/locks/" + inPath)).contains("lock-held");
        assertThat(send("GET", "/v1/elections/" + inPath)).contains("node-7");
        assertThat(send("GET", "/v1/services/" + inPath))
                .contains("\"service\":\"" + name.replace("\\", "\\\\") + "\"");
        assertThat(concord.services().instances(name)).map(Instance::id).containsExactly(name);
        assertThat(concord.services().names()).containsExactly(name);
        store.revokeLock(name);
        assertThat(lock.isHeld()).isFalse();
    }

    @Test
    void a_name_with_a_slash_is_another_lock_than_its_beginning(Concord concord, Concord other) throws Exception {
        concord.locks().acquire("orders/42", Duration.ZERO);

        assertThat(other.locks().tryAcquire("orders")).isPresent();
        assertThat(send("POST", "/v1/locks/orders%2F42")).contains("write ~2F");
    }

    private String send(String method, String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(store.endpoint() + path))
                .header("Authorization", "Bearer " + store.token())
                .method(method, HttpRequest.BodyPublishers.noBody());
        return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
