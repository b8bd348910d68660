package io.concord.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.core.protocol.client.Json;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Leases, locks and semaphores. */
@ConcordTest
class LocksTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration TTL = Duration.ofMinutes(30);

    private final EmbeddedConcord store;
    private final Concord concord;
    private final Concord other;
    private final Locks locks;

    LocksTest(EmbeddedConcord store) {
        this.store = store;
        this.concord = store.connect();
        this.other = store.connect();
        this.locks = concord.locks();
    }

    @AfterEach
    void close() {
        concord.close();
        other.close();
    }

    @Test
    void a_lock_excludes_others_until_it_is_closed() {
        var lock = locks.acquire("nightly", Duration.ZERO);

        assertThat(other.locks().tryAcquire("nightly")).isEmpty();
        assertThat(other.locks().tryAcquireAsync("nightly", Duration.ZERO).join())
                .isEmpty();
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> other.locks().acquire("nightly", Duration.ofMillis(50)))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo("lock-held"));
        var waiting = other.locks().acquireAsync("nightly", TIMEOUT);
        assertThat(lock.isHeld()).isTrue();
        assertThat(lock.closeAsync().join()).isTrue();

        assertThat(lock.isHeld()).isFalse();
        assertThat(waiting).succeedsWithin(TIMEOUT);
        assertThat(waiting.join().token()).isGreaterThan(lock.token());
        assertThat(lock.lost()).isNotDone();
    }

    @Test
    void a_write_with_an_empty_fence_is_refused() {
        var guarded = concord.entries().guardedBy("");

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> guarded.put("unguarded", "intruder"))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo("invalid-request"));
        assertThat(guarded.get("unguarded")).isEmpty();
    }

    @Test
    void a_write_with_a_guard_is_refused_when_the_lock_is_lost() {
        var lock = locks.acquire("nightly", Duration.ZERO);
        var guarded = lock.guard(concord.entries());

        assertThat(guarded.put("report", "one", Ttl.of(TTL), Tags.of("a"))).isPositive();
        assertThat(guarded.putIfAbsent("report", "two")).isFalse();
        assertThat(guarded.increment("count", 2)).isEqualTo(2);
        assertThat(guarded.touch("count", Ttl.never())).isTrue();
        assertThat(guarded.delete("count")).isTrue();
        assertThat(guarded.delete("count")).isFalse();
        assertThat(guarded.delete("report", 1)).isFalse();
        assertThat(guarded.get("report")).map(Entry::tags).contains(List.of("a"));
        lock.close();

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> guarded.put("report", "late"))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo("lock-lost"));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> guarded.transaction().put("report", "late").commit());
        assertThat(concord.entries().get("report")).map(Entry::value).contains("one");
    }

    @Test
    void a_request_that_is_cancelled_or_interrupted_leaves_the_queue() throws Exception {
        var lock = locks.acquire("nightly", Duration.ZERO);
        var cancelled = other.locks().acquireAsync("nightly", TIMEOUT);
        var cancelledTry = other.locks().tryAcquireAsync("nightly", TIMEOUT);
        var threads = Executors.newSingleThreadExecutor();
        var interrupted = new CompletableFuture<Throwable>();
        threads.execute(() -> {
            try {
                other.locks().acquire("nightly", TIMEOUT);
            } catch (UnavailableException e) {
                interrupted.complete(e);
            }
        });
        await().atMost(TIMEOUT).until(() -> queue() == 4);

        cancelled.cancel(true);
        cancelledTry.cancel(true);
        threads.shutdownNow();

        assertThat(interrupted).succeedsWithin(TIMEOUT);
        await().atMost(TIMEOUT).until(() -> queue() == 1);
        lock.close();
        await().atMost(TIMEOUT).until(() -> queue() == 0);
    }

    @Test
    void a_repeated_request_for_a_lock_with_a_time_to_live_is_the_same_request() {
        var lock = locks.acquire("nightly", Duration.ZERO);
        var withdrawn = other.locks().with(Ttl.of(TTL)).acquireAsync("nightly", TIMEOUT);
        await().atMost(TIMEOUT).until(() -> queue() == 2);

        withdrawn.cancel(true);

        await().atMost(TIMEOUT).until(() -> queue() == 1);
        assertThat(lock.isHeld()).isTrue();
    }

    private int queue() {
        return concord.entries().listAsync("locks/nightly/").join().size();
    }

    @Test
    void a_holder_without_a_connection_is_notified_before_another_caller_gets_the_lock() {
        var lease = concord.leases().grant(TTL);
        var lock = locks.with(Ttl.of(lease)).acquire("nightly", Duration.ZERO);
        assertThat(lock.isHeld()).isTrue();

        var fault = store.cutOff(concord);
        store.advance(TTL.multipliedBy(3).dividedBy(4));

        assertThat(lock.lost()).succeedsWithin(TIMEOUT);
        assertThat(lease.lost()).succeedsWithin(TIMEOUT);
        assertThat(lock.isHeld()).isFalse();
        assertThat(other.locks().tryAcquire("nightly")).isEmpty();
        store.advance(TTL.dividedBy(4));
        fault.close();
        assertThat(other.locks().acquire("nightly", TIMEOUT).token()).isGreaterThan(lock.token());
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> locks.with(Ttl.of(lease)).acquire("nightly", Duration.ZERO))
                .withMessageContaining("has expired");
    }

    @Test
    void a_holder_is_notified_when_another_caller_releases_its_lock() {
        // The holder finds out with its next renewal, so the time to live is short.
        var lease = concord.leases().grant(Duration.ofSeconds(3));
        var lock = locks.with(Ttl.of(lease)).acquire("nightly", Duration.ZERO);

        other.entries().deleteAll("locks/nightly/");

        assertThat(lock.lost()).succeedsWithin(TIMEOUT);
        assertThat(lease.isAlive()).isTrue();
        assertThat(lock.closeAsync().join()).isFalse();
    }

    @Test
    void entries_of_a_lease_are_deleted_when_it_is_closed() {
        var lease = concord.leases().grant(TTL);
        concord.entries().put("node/7", "up", Ttl.of(lease));

        lease.close();

        assertThat(concord.entries().get("node/7")).isEmpty();
        assertThat(lease.isAlive()).isFalse();
        assertThat(lease.lost()).isNotDone();
    }

    @Test
    void a_lock_with_a_time_to_live_expires_unless_it_is_extended() {
        var lock = locks.with(Ttl.of(TTL)).acquire("nightly", Duration.ZERO);
        assertThat(lock.remaining()).isBetween(Duration.ofNanos(1), TTL);
        lock.extend(TTL.multipliedBy(2));
        assertThat(lock.remaining()).isGreaterThan(TTL);
        lock.extend(Duration.ofMinutes(1));

        store.advance(Duration.ofMinutes(1));

        assertThat(lock.lost()).succeedsWithin(TIMEOUT);

        other.locks().acquire("nightly", TIMEOUT);
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> lock.extend(TTL))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo("lock-lost"));
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> locks.acquire("own", Duration.ZERO).extend(TTL));
    }

    @Test
    void a_closed_client_releases_its_locks_and_leaves_all_queues() {
        locks.acquire("nightly", Duration.ZERO);
        var waiting = locks.acquireAsync("nightly", TIMEOUT);

        concord.close();

        assertThat(other.locks().tryAcquire("nightly")).isPresent();
        assertThat(waiting).isCompletedExceptionally();
        assertThatExceptionOfType(UnavailableException.class).isThrownBy(() -> locks.acquire("nightly", TIMEOUT));
        assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(() -> concord.watch("a", change -> {}))
                .withMessageContaining("closed");
    }

    @Test
    void a_closed_client_does_not_get_a_lock_with_a_time_to_live_for_which_it_waited() {
        var lock = other.locks().acquire("nightly", Duration.ZERO);
        var waiting = locks.with(Ttl.of(TTL)).acquireAsync("nightly", TIMEOUT);
        await().atMost(TIMEOUT).until(() -> queue() == 2);

        concord.close();
        lock.close();

        assertThat(waiting).isCompletedExceptionally();
        assertThat(other.locks().tryAcquire("nightly")).isPresent();
    }

    @Test
    void a_free_lock_is_acquired_at_once_although_the_lease_of_the_client_has_ended() {
        locks.acquire("nightly", Duration.ZERO).close();
        assertThat(leases()).hasSize(1).allSatisfy(id -> send("DELETE", "/v1/leases/" + id));
        assertThat(leases()).isEmpty();

        assertThat(locks.tryAcquire("nightly")).isPresent();
    }

    @Test
    void a_lease_ends_if_its_caller_does_not_wait_for_it() {
        concord.leases().grantAsync(TTL).cancel(true);
        // The client sends its operations in order, so the cluster has granted the first lease, too.
        concord.leases().grant(TTL);

        await().atMost(TIMEOUT).until(() -> leases().size() == 1);
    }

    @Test
    void leases_and_their_entries_can_be_read_in_parts() {
        IntStream.range(0, 3).forEach(lease -> send("POST", "/v1/leases?ttl=30m"));
        var all = leases();
        send("PUT", "/v1/kv/workers/a?lease=" + all.get(0));
        send("PUT", "/v1/kv/workers/b?lease=" + all.get(0));

        var first = send("GET", "/v1/leases?limit=" + (all.size() - 1));
        var last = send("GET", "/v1/leases?limit=1&cursor=" + all.get(all.size() - 2));

        assertThat(idsIn(first)).isEqualTo(all.subList(0, all.size() - 1));
        assertThat(first).contains("\"cursor\":\"" + all.get(all.size() - 2) + "\"");
        assertThat(idsIn(last)).containsExactly(all.get(all.size() - 1));
        assertThat(last).doesNotContain("cursor");
        assertThat(send("GET", "/v1/leases/" + all.get(0) + "?limit=1")).containsOnlyOnce("workers/");
        assertThat(send("GET", "/v1/leases/" + all.get(0))).contains("workers/a", "workers/b");
    }

    private List<Long> leases() {
        return idsIn(send("GET", "/v1/leases"));
    }

    private static List<Long> idsIn(String leases) {
        return Json.parse(leases).get("leases").elements().stream()
                .map(lease -> lease.get("id").number())
                .toList();
    }

    /** Sends a request of an operator. The clients are not told about it. */
    private String send(String method, String path) {
        var request = HttpRequest.newBuilder(URI.create(store.endpoint() + path))
                .header("Authorization", "Bearer " + store.token())
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        var answer = HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
        return answer.body();
    }

    @Test
    void a_thread_can_lock_again_and_others_must_wait() throws Exception {
        var lock = locks.reentrantLock("nightly");
        lock.lock();
        locks.reentrantLock("nightly").lock();
        lock.unlock();

        assertThat(elsewhere(() -> locks.reentrantLock("nightly").tryLock())).isFalse();
        lock.unlock();
        assertThat(elsewhere(() -> locks.reentrantLock("nightly").tryLock(20, TimeUnit.SECONDS)))
                .isTrue();
        assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
    }

    @Test
    void several_can_read_or_one_can_write() throws Exception {
        var lock = locks.readWriteLock("report");
        lock.readLock().lock();

        assertThat(elsewhere(() -> lock.readLock().tryLock())).isTrue();
        assertThat(elsewhere(() -> lock.writeLock().tryLock())).isFalse();
        assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock.writeLock()::lock);
    }

    @Test
    void unlock_throws_if_the_lock_was_lost() {
        var lock = locks.reentrantLock("nightly");
        lock.lock();
        other.entries().deleteAll("locks/nightly/");

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(lock::unlock)
                .satisfies(refused -> assertThat(refused.code()).isEqualTo("lock-lost"));
    }

    private static <T> T elsewhere(Callable<T> call) throws Exception {
        var thread = Executors.newSingleThreadExecutor();
        try {
            return thread.submit(call).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            thread.shutdownNow();
        }
    }

    @Test
    void a_semaphore_has_as_many_holders_as_permits() {
        var held = new ArrayList<HeldLock>();
        IntStream.range(0, 3).forEach(i -> held.add(concord.semaphores().acquire("exports", 3, Duration.ZERO)));

        assertThat(other.semaphores().tryAcquire("exports", 3)).isEmpty();
        var waiting = other.semaphores().tryAcquireAsync("exports", 3, TIMEOUT);
        held.get(1).close();
        assertThat(waiting.join()).isPresent();
        held.get(2).close();
        assertThat(other.semaphores().tryAcquire("exports", 3, TIMEOUT)).isPresent();
    }
}
