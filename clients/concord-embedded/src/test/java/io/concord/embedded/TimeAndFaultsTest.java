package io.concord.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.ConnectionState;
import io.concord.client.Entry;
import io.concord.client.HeldLock;
import io.concord.client.IndeterminateException;
import io.concord.client.Instance;
import io.concord.client.RefusedException;
import io.concord.client.Ttl;
import io.concord.client.UnavailableException;
import io.concord.jcache.ConcordCachingProvider;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.CreatedExpiryPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The clock and the faults of a store. No test here waits for a time to live. */
@ConcordTest
class TimeAndFaultsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final EmbeddedConcord store;

    TimeAndFaultsTest(EmbeddedConcord store) {
        this.store = store;
    }

    /** Returns a client with a short timeout. It has had an answer, so no class is loaded within that time. */
    private Concord impatient() {
        var client = store.client().timeout(Duration.ofSeconds(1)).connect();
        await().ignoreExceptions().until(() -> client.entries().put("warm", "1") > 0);
        return client;
    }

    /** Repeats the put, because it is rightly indeterminate if its timeout ends while a retry is under way. */
    private static void assertPutIsUnavailable(Concord concord) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThatExceptionOfType(UnavailableException.class)
                        .isThrownBy(() -> concord.entries().put("a", "1")));
    }

    @Test
    void an_entry_expires_when_its_time_is_over_and_not_before(Concord concord) {
        concord.entries().put("greeting", "hello", Ttl.of(HOUR));

        store.advance(Duration.ofMinutes(59));
        assertThat(concord.entries().get("greeting")).isPresent();

        store.advance(Duration.ofMinutes(1));
        assertThat(concord.entries().get("greeting")).isEmpty();
    }

    /** On a warm server, the write and the advance often fall into the same millisecond. */
    @Test
    void an_advance_by_exactly_the_time_to_live_always_expires_the_entry(Concord concord) {
        for (int i = 0; i < 500; i++) {
            concord.entries().put("greeting", "hello", Ttl.of(HOUR));
            store.advance(HOUR);
            assertThat(concord.entries().get("greeting")).isEmpty();
        }
    }

    @Test
    void more_entries_expire_than_one_commit_removes(Concord concord) {
        CompletableFuture.allOf(IntStream.range(0, 3_000)
                        .mapToObj(i -> concord.entries().putAsync("entry/" + i, "1", Ttl.of(HOUR)))
                        .toArray(CompletableFuture<?>[]::new))
                .join();

        store.advance(HOUR);

        assertThat(concord.entries().listAsync("entry/").join()).isEmpty();
    }

    @Test
    void writes_work_after_each_advance(Concord concord) {
        for (int i = 1; i <= 5; i++) {
            store.advance(Duration.ofDays(365));

            assertThat(concord.entries().increment("count", 1)).isEqualTo(i);
        }
    }

    @Test
    void a_near_cache_returns_no_expired_entry() {
        var properties = new Properties();
        properties.setProperty("concord.client.near-cache", "bounded");
        try (var provider = new ConcordCachingProvider()) {
            var cache = provider.getCacheManager(null, null, properties)
                    .createCache(
                            "visits",
                            new MutableConfiguration<String, String>()
                                    .setExpiryPolicyFactory(
                                            CreatedExpiryPolicy.factoryOf(javax.cache.expiry.Duration.ONE_HOUR)));
            cache.put("alice", "1");
            IntStream.range(0, 50).forEach(i -> assertThat(cache.get("alice")).isEqualTo("1"));

            store.advance(HOUR);

            assertThat(cache.get("alice")).isNull();
        }
    }

    @Test
    void a_holder_knows_at_once_that_its_lease_and_its_lock_have_expired(Concord concord, Concord other) {
        var lease = concord.leases().grant(Duration.ofMinutes(1));
        concord.entries().put("node/7", "up", Ttl.of(lease));
        var lock = concord.locks().acquire("nightly", Duration.ZERO);

        store.advance(Duration.ofMinutes(1));

        assertThat(lease.lost()).isDone();
        assertThat(lock.lost()).isDone();
        assertThat(lock.isHeld()).isFalse();
        assertThat(other.entries().get("node/7")).isEmpty();
        assertThat(other.locks().tryAcquire("nightly")).isPresent();
    }

    @Test
    void a_client_renews_its_lock_between_short_advances(Concord concord, Concord other) {
        var lock = concord.locks().acquire("nightly", Duration.ZERO);

        IntStream.range(0, 10).forEach(i -> store.advance(Duration.ofSeconds(10)));

        assertThat(lock.isHeld()).isTrue();
        assertThat(other.locks().tryAcquire("nightly")).isEmpty();
    }

    @Test
    void the_rest_of_a_lock_with_a_time_to_live_follows_the_store(Concord concord) {
        var lock = concord.locks().with(Ttl.of(HOUR)).acquire("nightly", Duration.ZERO);

        store.advance(Duration.ofMinutes(50));
        assertThat(lock.remaining()).isBetween(Duration.ofMinutes(9), Duration.ofMinutes(10));

        store.advance(Duration.ofMinutes(10));
        assertThat(lock.lost()).isDone();
    }

    @Test
    void only_an_instance_that_is_cut_off_leaves_its_service(Concord connected, Concord cut) {
        connected.services().register(new Instance("cart", "127.0.0.1", 8080));
        cut.services().register(new Instance("cart", "127.0.0.1", 8081));
        var fault = store.cutOff(cut);

        store.advance(HOUR);

        assertThat(connected.services().instances("cart")).map(Instance::port).containsExactly(8080);
        fault.close();
    }

    @Test
    void time_does_not_go_back() {
        assertThatIllegalArgumentException().isThrownBy(() -> store.advance(Duration.ofSeconds(-1)));
        assertThatIllegalArgumentException().isThrownBy(() -> store.advance(Duration.ofSeconds(Long.MAX_VALUE)));
    }

    @Test
    void a_revoked_lock_goes_to_the_next_caller_and_its_fence_refuses_writes(Concord concord, Concord other) {
        var lock = concord.locks().acquire("nightly", Duration.ZERO);
        var kept = concord.locks().acquire("weekly", Duration.ZERO);
        var next = other.locks().acquireAsync("nightly", PATIENCE);

        store.revokeLock("nightly");

        assertThat(lock.lost()).isDone();
        assertThat(kept.isHeld()).isTrue();
        assertThat(next).succeedsWithin(PATIENCE);
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> lock.guard(concord.entries()).put("report", "late"));
    }

    @Test
    void a_revoked_leader_knows_at_once_and_is_a_candidate_again(Concord concord) {
        var terms = new CopyOnWriteArrayList<HeldLock>();
        concord.elections().campaign("scheduler", "node-7", terms::add);
        await().atMost(PATIENCE).until(() -> terms.size() == 1);

        store.revokeLeadership("scheduler");

        assertThat(terms.get(0).lost()).isDone();
        await().atMost(PATIENCE).until(() -> terms.size() == 2);
    }

    @Test
    void a_lock_without_a_holder_cannot_be_revoked() {
        assertThatIllegalStateException()
                .isThrownBy(() -> store.revokeLock("nigthly"))
                .withMessageContaining("nigthly");
        assertThatIllegalStateException().isThrownBy(() -> store.revokeLeadership("scheduler"));
    }

    @Test
    void an_unavailable_store_does_nothing(Concord other) {
        try (var concord = impatient()) {
            var fault = store.makeUnavailable();
            store.makeUnavailable().close();

            assertPutIsUnavailable(concord);
            assertThatExceptionOfType(UnavailableException.class)
                    .isThrownBy(() -> concord.entries().get("a"));

            fault.close();
            assertThat(other.entries().get("a")).isEmpty();
        }
    }

    @Test
    @Tag("wide")
    void a_listener_hears_that_the_store_is_unavailable_and_back(Concord concord) {
        var states = new CopyOnWriteArrayList<ConnectionState>();
        concord.onConnectionState(states::add);
        await().atMost(PATIENCE).until(() -> states.contains(ConnectionState.CONNECTED));

        var fault = store.makeUnavailable();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(states).endsWith(ConnectionState.UNAVAILABLE));

        fault.close();
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(states).endsWith(ConnectionState.CONNECTED));
    }

    @Test
    void a_client_that_is_cut_off_loses_its_lock_to_another(Concord concord, Concord other) {
        var lock = concord.locks().acquire("nightly", Duration.ZERO);
        var fault = store.cutOff(concord);
        assertThat(other.locks().tryAcquire("nightly")).isEmpty();

        IntStream.range(0, 3).forEach(i -> store.advance(Duration.ofSeconds(10)));

        assertThat(lock.lost()).isDone();
        assertThat(other.locks().tryAcquire("nightly")).isPresent();
        fault.close();
        assertThat(concord.entries().put("back", "1")).isPositive();
    }

    @Test
    void a_client_that_is_cut_off_writes_nothing(Concord other) {
        try (var concord = store.client().timeout(Duration.ofSeconds(1)).connect()) {
            store.cutOff(concord);
            store.dropAnswers(concord).close();

            assertPutIsUnavailable(concord);
            assertThat(other.entries().get("a")).isEmpty();
        }
    }

    @Test
    void a_write_without_answers_is_indeterminate_and_happens_once(Concord other) {
        try (var concord = impatient()) {
            var fault = store.dropAnswers(concord);

            assertThatExceptionOfType(IndeterminateException.class)
                    .isThrownBy(() -> concord.entries().increment("count", 1));

            assertThat(other.entries().get("count")).map(Entry::value).contains("1");
            fault.close();
            await().ignoreExceptions()
                    .until(() -> concord.entries().get("count").isPresent());
        }
    }

    @Test
    void a_write_whose_answer_is_lost_has_happened(Concord concord) {
        store.loseNextAnswer();

        assertThatIOException()
                .isThrownBy(() -> EmbeddedConcordTest.send(store, store.token(), "PUT", "/v1/kv/greeting", "1"));

        assertThat(concord.entries().get("greeting")).isPresent();
    }

    @Test
    void the_client_gets_the_first_outcome_of_a_write_whose_answer_is_lost(Concord concord) {
        store.loseNextAnswer();

        assertThat(concord.entries().increment("count", 1)).isEqualTo(1);
        assertThat(concord.entries().increment("count", 1)).isEqualTo(2);
    }

    @Test
    void only_a_client_of_this_store_can_be_cut_off() {
        try (var overHttp = Concord.builder()
                .endpoints(store.endpoint())
                .token(store.token())
                .connect()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> store.cutOff(overHttp))
                    .withMessageContaining("connect()");
        }
    }

    @Test
    void entries_locks_watches_and_the_endpoint_outlast_a_restart(Concord concord, Concord other) throws Exception {
        var seen = new CopyOnWriteArrayList<String>();
        other.watch("greeting", change -> seen.add(change.key()));
        concord.entries().put("greeting/1", "hello", Ttl.of(HOUR));
        var lock = concord.locks().acquire("nightly", Duration.ZERO);

        store.restart();

        lock.guard(concord.entries()).put("greeting/2", "again");
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(seen).containsExactly("greeting/1", "greeting/2"));
        assertThat(EmbeddedConcordTest.send(store, store.token(), "GET", "/v1/kv/greeting/1", "")
                        .body())
                .isEqualTo("hello");
        store.advance(HOUR);
        assertThat(concord.entries().get("greeting/1")).isEmpty();
    }
}
