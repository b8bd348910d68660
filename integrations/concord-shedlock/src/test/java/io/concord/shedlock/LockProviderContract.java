package io.concord.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What ShedLock demands of a provider that can extend locks. It follows {@code AbstractExtensibleLockProviderIntegrationTest} of
 * ShedLock, which is not published as an artifact.
 */
public abstract class LockProviderContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final int THREADS = 8;
    private static final int RUNS = 50;

    private final Concord concord;
    private final Concord other;
    private final ConcordLockProvider provider;

    /** Another instance of the application. */
    private final ConcordLockProvider rival;

    /** New for each test, because locks of an earlier test may still be held. */
    private final String name = UUID.randomUUID().toString();

    /** @param concord and {@code other} are closed after the test */
    protected LockProviderContract(Concord concord, Concord other) {
        this.concord = concord;
        this.other = other;
        this.provider = new ConcordLockProvider(concord);
        this.rival = new ConcordLockProvider(other);
    }

    /** Returns a time to live that a test can wait for, or {@link #skip}. */
    protected Duration shortTime() {
        return SHORT;
    }

    /** Moves the time of the store ahead if that is possible. Otherwise the test waits for the result. */
    protected void skip(Duration time) {}

    @AfterEach
    void close() {
        concord.close();
        other.close();
    }

    private static LockConfiguration task(String name, Duration atMost, Duration atLeast) {
        return new LockConfiguration(ClockProvider.now(), name, atMost, atLeast);
    }

    private SimpleLock locked(Duration atMost, Duration atLeast) {
        return provider.lock(task(name, atMost, atLeast)).orElseThrow();
    }

    private SimpleLock locked() {
        return locked(LONG, Duration.ZERO);
    }

    /** Returns whether another instance can have the lock, which then gives it back. */
    private boolean isFree() {
        var lock = rival.lock(task(name, LONG, Duration.ZERO));
        lock.ifPresent(SimpleLock::unlock);
        return lock.isPresent();
    }

    @Test
    void one_instance_at_a_time_has_a_lock() {
        for (int i = 0; i < 10; i++) {
            var lock = locked();

            assertThat(provider.lock(task(name, LONG, Duration.ZERO))).isEmpty();
            assertThat(isFree()).isFalse();

            lock.unlock();
            assertThat(isFree()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"another", "a name with spaces", "_begins_otherwise", "#{bean.method}", "täglich"})
    void locks_can_have_any_name_and_are_independent(String beginning) {
        var different = beginning + name;
        locked();

        var lock = provider.lock(task(different, LONG, Duration.ZERO));

        assertThat(lock).isPresent();
        assertThat(rival.lock(task(different, LONG, Duration.ZERO))).isEmpty();
        lock.orElseThrow().unlock();
    }

    @Test
    void a_lock_ends_after_its_longest_time() {
        locked(shortTime(), Duration.ZERO);

        skip(shortTime());

        await().atMost(TIMEOUT).until(this::isFree);
    }

    @Test
    void a_lock_stays_for_its_shortest_time() {
        long began = System.nanoTime();
        locked(LONG, SHORT).unlock();

        await().atMost(TIMEOUT).until(this::isFree);
        // The lock counts in whole milliseconds.
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(SHORT.minusMillis(2));
    }

    @Test
    void an_extended_lock_outlives_its_first_time() {
        var lock = locked(shortTime(), Duration.ZERO);
        var probe = provider.lock(task(name + "-probe", shortTime().multipliedBy(2), Duration.ZERO));
        assertThat(probe).isPresent();

        var extended = extended(extended(lock, Duration.ZERO), Duration.ZERO);
        skip(shortTime().multipliedBy(2));

        // By then, the first time of the lock is over, too.
        await().atMost(TIMEOUT)
                .until(() ->
                        rival.lock(task(name + "-probe", LONG, Duration.ZERO)).isPresent());
        assertThat(isFree()).isFalse();
        extended.unlock();
        assertThat(isFree()).isTrue();
    }

    private static SimpleLock extended(SimpleLock lock, Duration atLeast) {
        return lock.extend(LONG, atLeast).orElseThrow();
    }

    @Test
    void an_extended_lock_has_a_shortest_time_of_its_own() {
        extended(locked(), LONG).unlock();

        assertThat(isFree()).isFalse();
    }

    @Test
    void a_lock_that_has_ended_cannot_be_extended() {
        var lock = locked(shortTime(), Duration.ZERO);
        skip(shortTime());
        await().atMost(TIMEOUT).until(this::isFree);

        assertThat(lock.extend(LONG, Duration.ZERO)).isEmpty();
        assertThat(isFree()).isTrue();
    }

    @Test
    void a_task_that_has_lost_its_lock_can_end() {
        var lock = locked(LONG, LONG);
        concord.entries().deleteAll("locks/" + name + "/");

        lock.unlock();

        assertThat(isFree()).isTrue();
    }

    @Test
    void a_lock_that_was_unlocked_or_extended_cannot_be_used() {
        var unlocked = locked();
        unlocked.unlock();
        assertThatIllegalStateException().isThrownBy(() -> unlocked.extend(LONG, Duration.ZERO));

        var before = locked();
        extended(before, Duration.ZERO);
        assertThatIllegalStateException().isThrownBy(() -> before.extend(LONG, Duration.ZERO));
        assertThatIllegalStateException().isThrownBy(before::unlock);
    }

    @Test
    void tasks_of_many_threads_never_run_at_the_same_time() throws InterruptedException {
        var executors = new DefaultLockingTaskExecutor[] {
            new DefaultLockingTaskExecutor(provider), new DefaultLockingTaskExecutor(rival)
        };
        var running = new AtomicInteger();
        var overlaps = new AtomicInteger();
        var runs = new AtomicInteger();
        Runnable task = () -> {
            overlaps.addAndGet(running.incrementAndGet() - 1);
            runs.incrementAndGet();
            running.decrementAndGet();
        };
        var threads = Executors.newFixedThreadPool(THREADS);

        for (int i = 0; i < THREADS; i++) {
            var executor = executors[i % executors.length];
            threads.execute(() -> {
                while (runs.get() < RUNS) {
                    executor.executeWithLock(task, task(name, LONG, Duration.ZERO));
                }
            });
        }

        threads.shutdown();
        assertThat(threads.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(runs).hasValueGreaterThanOrEqualTo(RUNS);
        assertThat(overlaps).hasValue(0);
    }
}
