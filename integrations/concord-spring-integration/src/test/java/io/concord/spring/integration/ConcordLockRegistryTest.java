package io.concord.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.RefusedException;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.integration.leader.AbstractCandidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

@ConcordTest
@Tag("boot-3")
class ConcordLockRegistryTest extends LockRegistryContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EmbeddedConcord store;

    ConcordLockRegistryTest(EmbeddedConcord store) {
        super(
                store.client().timeout(TIMEOUT).connect(),
                store.client().timeout(TIMEOUT).connect());
        this.store = store;
    }

    @Override
    protected Duration shortTime() {
        return Duration.ofMinutes(1);
    }

    @Override
    protected Duration skip(Duration time) {
        store.advance(time);
        return Duration.ZERO;
    }

    private ConcordLockRegistry registry(String prefix) {
        return new ConcordLockRegistry(store.client().timeout(TIMEOUT).connect(), prefix);
    }

    @Test
    void the_leader_election_of_spring_integration_hears_of_a_lost_lock_although_it_is_free_again() {
        var heard = new CopyOnWriteArrayList<String>();
        var initiator = new LockRegistryLeaderInitiator(registry("shop."), new AbstractCandidate("node", "scheduler") {
            @Override
            public void onGranted(Context context) {
                heard.add("granted");
            }

            @Override
            public void onRevoked(Context context) {
                heard.add("revoked");
            }
        });
        initiator.setHeartBeatMillis(50);
        initiator.start();
        await().atMost(TIMEOUT).until(() -> heard.size() == 1);

        store.revokeLock("shop.scheduler");

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(heard).containsExactly("granted", "revoked", "granted"));
        assertThat(registry("shop.").obtain("scheduler").tryLock()).isFalse();
        initiator.stop();
    }

    @Test
    void each_call_tells_a_thread_that_it_has_lost_its_lock() {
        var registry = registry("shop.");
        var lock = registry.obtain("orders");
        lock.lock();
        lock.lock();
        store.revokeLock("shop.orders");

        assertThatExceptionOfType(RefusedException.class).isThrownBy(() -> registry.renewLock("orders"));
        assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::lock);
        lock.unlock();
        assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lock::unlock);
        assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lock::unlock);
    }

    private static void obtainManyKeys(ConcordLockRegistry registry) {
        IntStream.range(0, 25_000).forEach(registry::obtain);
    }

    @Test
    void a_kept_lock_is_not_forgotten_while_it_is_held() {
        var registry = registry("shop.");
        var kept = registry.obtain("orders");
        obtainManyKeys(registry);
        var later = registry.obtain("orders");
        assertThat(later).isNotSameAs(kept);

        kept.lock();
        obtainManyKeys(registry);

        assertThat(registry.obtain("orders")).isSameAs(kept);
        registry.renewLock("orders");
        assertThat(later.tryLock()).isTrue();
        kept.unlock();
        later.unlock();
        assertThat(registry("shop.").obtain("orders").tryLock()).isTrue();
        assertThat(kept.tryLock()).isFalse();
        obtainManyKeys(registry);
        assertThat(registry.obtain("orders")).isNotSameAs(kept);
    }

    @Test
    void a_lost_lock_is_not_forgotten_until_it_is_unlocked() {
        var registry = registry("shop.");
        registry.obtain("orders").lock();
        store.revokeLock("shop.orders");
        assertThat(registry.obtain("orders").tryLock()).isFalse();

        obtainManyKeys(registry);

        assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(registry.obtain("orders")::unlock);
    }

    @Test
    void a_thread_that_locks_again_starts_the_time_to_live_again() throws Exception {
        var lock = registry("shop.").obtain("orders");
        lock.lock(Duration.ofMinutes(10));
        store.advance(Duration.ofMinutes(8));

        assertThat(lock.tryLock(Duration.ofDays(-1), Duration.ofMinutes(10))).isTrue();

        store.advance(Duration.ofMinutes(8));
        assertThat(registry("shop.").obtain("orders").tryLock()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void calls_end_as_on_a_lock_of_the_jdk(boolean isInterrupted) {
        assertThat(outcomes(registry("calls.").obtain("orders"), isInterrupted))
                .isEqualTo(outcomes(new ReentrantLock(), isInterrupted));
    }

    private static List<String> outcomes(Lock lock, boolean isInterrupted) {
        List<ThrowingCallable> calls = List.of(
                lock::lock,
                lock::lockInterruptibly,
                () -> assertThat(lock.tryLock()).isTrue(),
                () -> assertThat(lock.tryLock(Long.MIN_VALUE, TimeUnit.DAYS)).isTrue(),
                () -> assertThat(lock.tryLock(Long.MAX_VALUE, TimeUnit.DAYS)).isTrue(),
                lock::unlock,
                lock::unlock,
                lock::unlock,
                lock::unlock,
                lock::unlock,
                lock::unlock);
        var outcomes = new ArrayList<String>();
        new Random(1).ints(300, 0, calls.size()).forEach(pick -> {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            var thrown = catchThrowable(calls.get(pick));
            outcomes.add(pick + " " + (thrown == null ? "" : thrown.getClass()) + " " + Thread.interrupted());
        });
        return outcomes;
    }

    /** Running instances have these names. */
    @ParameterizedTest
    @CsvSource({
        "shop., orders, shop.orders",
        "shop., orders/42, shop.d5642a7a-3ff9-3c02-839e-0a4ee8b8f024",
        "my shop/, orders, my shop/orders"
    })
    void a_key_keeps_the_name_of_its_lock(String prefix, String key, String name, Concord concord) {
        registry(prefix).obtain(key).lock();

        assertThat(concord.locks().tryAcquire(name)).isEmpty();
    }
}
