package io.concord.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.client.ConcordException;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ConcordTest
class ConcordLockProviderTest extends LockProviderContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration HOUR = Duration.ofHours(1);

    private final EmbeddedConcord store;

    ConcordLockProviderTest(EmbeddedConcord store) {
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
    protected void skip(Duration time) {
        store.advance(time);
    }

    private Optional<SimpleLock> lock(String name, Duration atMost, Duration atLeast) {
        return new ConcordLockProvider(store.client().timeout(TIMEOUT).connect())
                .lock(new LockConfiguration(Instant.now(), name, atMost, atLeast));
    }

    @Test
    void an_interrupted_thread_can_lock_extend_and_unlock() {
        Thread.currentThread().interrupt();

        lock("nightly", HOUR, Duration.ZERO)
                .orElseThrow()
                .extend(HOUR, Duration.ZERO)
                .orElseThrow()
                .unlock();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(lock("nightly", HOUR, Duration.ZERO)).isPresent();
    }

    @Test
    void the_shortest_time_counts_from_the_start_of_the_task() {
        var lock = lock("nightly", HOUR, Duration.ofMinutes(10)).orElseThrow();
        store.advance(Duration.ofMinutes(6));

        lock.unlock();

        store.advance(Duration.ofMinutes(3));
        assertThat(lock("nightly", HOUR, Duration.ZERO)).isEmpty();
        store.advance(Duration.ofMinutes(1).plusSeconds(5));
        assertThat(lock("nightly", HOUR, Duration.ZERO)).isPresent();
    }

    /** The cluster's ticks are further apart than these runs. */
    @Test
    void a_frequent_task_runs_each_time_after_its_shortest_time() {
        var provider = new ConcordLockProvider(store.connect());
        var atLeast = Duration.ofMillis(100);
        for (int run = 0; run < 6; run++) {
            var lock = provider.lock(new LockConfiguration(Instant.now(), "frequent", HOUR, atLeast));

            assertThat(lock).as("run %d", run).isPresent();

            lock.orElseThrow().unlock();
            long freeNanos = System.nanoTime() + atLeast.plusMillis(10).toNanos();
            await().pollInterval(Duration.ofMillis(5)).until(() -> System.nanoTime() - freeNanos > 0);
        }
    }

    @Test
    @Tag("wide")
    void a_task_that_ends_during_an_outage_keeps_its_lock_only_for_the_shortest_time() {
        var concord = store.client().timeout(Duration.ofSeconds(2)).connect();
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> concord.entries().get("none").isEmpty());
        var lock = new ConcordLockProvider(concord)
                .lock(new LockConfiguration(Instant.now(), "nightly", HOUR, Duration.ofSeconds(3)))
                .orElseThrow();

        var outage = store.cutOff(concord);
        assertThatExceptionOfType(ConcordException.class).isThrownBy(lock::unlock);
        outage.close();

        await().until(() -> lock("nightly", HOUR, Duration.ZERO).isPresent());
    }

    @Test
    void a_task_can_have_any_longest_time() {
        lock("nightly", Duration.ofSeconds(Long.MAX_VALUE / 1_000_000_000), Duration.ZERO)
                .orElseThrow()
                .unlock();

        assertThat(lock("nightly", HOUR, Duration.ZERO)).isPresent();
    }

    /** Running instances have this name. */
    @Test
    void a_name_with_other_characters_keeps_its_hash(Concord concord) {
        assertThat(lock("orders/42", HOUR, Duration.ZERO)).isPresent();

        assertThat(concord.locks().tryAcquire("d5642a7a-3ff9-3c02-839e-0a4ee8b8f024"))
                .isEmpty();
    }
}
