package io.concord.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/**
 * What Spring Integration demands of a lock registry with renewal and expiry. It follows the tests that all of its own registries
 * have in common: {@code JdbcLockRegistryTests}, {@code RedisLockRegistryTests} and {@code ZkLockRegistryTests}.
 */
public abstract class LockRegistryContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofSeconds(1);

    private final Concord concord;
    private final Concord other;
    private final ConcordLockRegistry registry;

    /** The registry of another instance. */
    private final ConcordLockRegistry rival;

    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    /** @param concord and {@code other} are closed after the test */
    protected LockRegistryContract(Concord concord, Concord other) {
        this.concord = concord;
        this.other = other;
        // New for each test, because locks of an earlier test may still be held.
        var prefix = UUID.randomUUID() + ".";
        this.registry = new ConcordLockRegistry(concord, prefix);
        this.rival = new ConcordLockRegistry(other, prefix);
    }

    /** Returns a time to live that a test can wait for, or {@link #skip}. */
    protected Duration shortTime() {
        return SHORT;
    }

    /** Moves the time of the store ahead if that is possible. Returns the time that the test must still wait. */
    protected Duration skip(Duration time) {
        return time;
    }

    @AfterEach
    void close() {
        thread.shutdownNow();
        concord.close();
        other.close();
    }

    private <T> Future<T> elsewhere(Callable<T> call) {
        return thread.submit(call);
    }

    private static <T> T result(Future<T> future) throws Exception {
        return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void a_lock_can_be_locked_again_and_again_by_each_method() throws Exception {
        var lock = registry.obtain("orders");
        for (int i = 0; i < 5; i++) {
            lock.lock();
            lock.unlock();
            lock.lockInterruptibly();
            lock.unlock();
            assertThat(lock.tryLock()).isTrue();
            lock.unlock();
            assertThat(lock.tryLock(1, TimeUnit.SECONDS)).isTrue();
            lock.unlock();
        }
    }

    @Test
    void a_thread_can_wait_with_any_timeout() throws Exception {
        var lock = registry.obtain("orders");

        assertThat(lock.tryLock(Long.MAX_VALUE, TimeUnit.DAYS)).isTrue();
        lock.unlock();
        assertThat(lock.tryLock(Duration.ofSeconds(Long.MAX_VALUE), TIMEOUT)).isTrue();
        lock.unlock();
    }

    @ParameterizedTest
    @ValueSource(strings = {"invoices", "/var/spool/a file", "_7", "Bestellung für Müller"})
    void keys_of_any_kind_have_locks_of_their_own(String key) throws Exception {
        registry.obtain("orders").lock();

        assertThat(registry.obtain(key)).isNotSameAs(registry.obtain("orders"));
        assertThat(result(elsewhere(() -> registry.obtain(key).tryLock()))).isTrue();
        assertThat(rival.obtain(key).tryLock()).isFalse();
    }

    @Test
    void the_thread_that_holds_a_lock_can_lock_it_again() throws Exception {
        var lock = registry.obtain("orders");
        lock.lock();
        assertThat(registry.obtain("orders")).isSameAs(lock);
        lock.lockInterruptibly();
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();
        lock.unlock();

        assertThat(rival.obtain("orders").tryLock()).isFalse();
        lock.unlock();
        assertThat(rival.obtain("orders").tryLock()).isTrue();
    }

    @Test
    void another_thread_or_instance_does_not_get_a_lock_that_is_held() throws Exception {
        registry.obtain("orders").lock();

        assertThat(result(elsewhere(() -> registry.obtain("orders").tryLock(100, TimeUnit.MILLISECONDS))))
                .isFalse();
        assertThat(result(elsewhere(() -> rival.obtain("orders").tryLock(100, TimeUnit.MILLISECONDS))))
                .isFalse();
    }

    @Test
    void threads_and_instances_that_wait_get_the_lock_when_it_is_unlocked() throws Exception {
        for (var waiting : List.of(registry, rival)) {
            var lock = registry.obtain("orders");
            lock.lock();
            var began = new CountDownLatch(1);
            var waited = elsewhere(() -> {
                began.countDown();
                waiting.obtain("orders").lockInterruptibly();
                waiting.obtain("orders").unlock();
                return true;
            });
            assertThat(began.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(waited).isNotDone();

            lock.unlock();

            assertThat(result(waited)).isTrue();
        }
    }

    @Test
    void only_the_thread_that_holds_a_lock_can_unlock_or_renew_it() throws Exception {
        var lock = registry.obtain("orders");
        lock.lock();

        assertThatExceptionOfType(IllegalMonitorStateException.class)
                .isThrownBy(() -> registry.renewLock("invoices"))
                .withMessageContaining("own");
        result(elsewhere(() -> {
            assertThatExceptionOfType(IllegalMonitorStateException.class)
                    .isThrownBy(lock::unlock)
                    .withMessageContaining("own");
            return true;
        }));
        registry.renewLock("orders");
        lock.unlock();
    }

    @Test
    void an_interrupted_thread_stops_waiting() throws Exception {
        registry.obtain("orders").lock();
        var began = new CountDownLatch(1);
        var waiting = elsewhere(() -> {
            began.countDown();
            rival.obtain("orders").lockInterruptibly();
            return true;
        });

        assertThat(began.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        thread.shutdownNow();

        await().atMost(TIMEOUT).until(waiting::isDone);
        assertThatExceptionOfType(Exception.class)
                .isThrownBy(waiting::get)
                .withRootCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void a_lock_with_a_time_to_live_expires_and_unlock_then_throws() throws Exception {
        var lock = registry.obtain("orders");
        lock.lock(shortTime());

        skip(shortTime());

        assertThat(rival.obtain("orders").tryLock(TIMEOUT, TIMEOUT)).isTrue();

        assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
        assertThat(lock.tryLock()).isFalse();
    }

    @Test
    void the_thread_that_has_lost_a_lock_gets_it_again_only_when_it_is_free() throws Exception {
        var lock = registry.obtain("orders");
        assertThat(lock.tryLock(Duration.ZERO, shortTime())).isTrue();
        skip(shortTime());
        var next = rival.obtain("orders");
        assertThat(next.tryLock(TIMEOUT, TIMEOUT)).isTrue();

        assertThat(lock.tryLock()).isFalse();
        next.unlock();
        assertThat(lock.tryLock()).isTrue();
        lock.unlock();

        assertThat(next.tryLock()).isTrue();
    }

    @Test
    void a_renewed_lock_outlives_its_first_time_to_live() throws Exception {
        var lock = registry.obtain("orders");
        lock.lock(shortTime());
        registry.renewLock("orders", shortTime().multipliedBy(30));
        registry.renewLock("orders");

        assertThat(rival.obtain("orders").tryLock(skip(shortTime().multipliedBy(2)), TIMEOUT))
                .isFalse();

        lock.unlock();
    }

    @Test
    void locks_that_are_not_held_can_be_forgotten() {
        var held = registry.obtain("orders");
        held.lock();
        var unused = registry.obtain("invoices");

        registry.expireUnusedOlderThan(TIMEOUT.toMillis());
        assertThat(registry.obtain("invoices")).isSameAs(unused);
        registry.expireUnusedOlderThan(0);

        assertThat(registry.obtain("invoices")).isNotSameAs(unused);
        assertThat(registry.obtain("orders")).isSameAs(held);
        held.unlock();
    }

    @Test
    void the_leader_election_of_spring_integration_works_with_the_locks() {
        var initiators = new ArrayList<LockRegistryLeaderInitiator>();
        for (var each : List.of(registry, rival)) {
            var initiator = new LockRegistryLeaderInitiator(each, new DefaultCandidate("node", "scheduler"));
            initiator.setHeartBeatMillis(100);
            // The leader that steps down must not be faster than the other one.
            initiator.setBusyWaitMillis(20_000);
            initiators.add(initiator);
            initiator.start();
        }
        await().atMost(TIMEOUT).until(() -> leaders(initiators) == 1);
        var first = initiators.get(initiators.get(0).getContext().isLeader() ? 0 : 1);

        first.getContext().yield();

        await().atMost(TIMEOUT)
                .until(() -> leaders(initiators) == 1 && !first.getContext().isLeader());
        initiators.forEach(LockRegistryLeaderInitiator::stop);
    }

    private static long leaders(List<LockRegistryLeaderInitiator> initiators) {
        return initiators.stream()
                .filter(initiator -> initiator.getContext().isLeader())
                .count();
    }
}
