package io.concord.caffeine;

import static java.util.Objects.requireNonNullElseGet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.RemovalCause;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A read is stale if it misses a change that had returned before the read began. */
// Justification: the loaders return null on purpose.
@SuppressWarnings("NullAway")
class StaleValuesTest {
    private static final int KEYS = 8;
    private static final Duration HOUR = Duration.ofHours(1);

    @AutoClose
    private static final Instances INSTANCES = new Instances();

    private final String name = Instances.newName();
    private final AtomicLongArray rows = new AtomicLongArray(KEYS);
    private final CompletableFuture<Boolean> hasRead = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
    private final Set<Row> closed = Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));
    private final Queue<Row> stored = new ConcurrentLinkedQueue<>();
    private final Queue<Row> closedTwice = new ConcurrentLinkedQueue<>();
    private volatile Runnable afterRead = Thread::yield;

    record Row(long version) {}

    enum Read {
        GET,
        GET_ALL,
        GET_THEN_PUT,
        REFRESH_AHEAD,
        REFRESH
    }

    enum Change {
        INVALIDATE,
        INVALIDATE_KEYS,
        INVALIDATE_ALL,
        PUT,
        REMOVE_IF,
        REFRESH
    }

    private LoadingCache<Integer, Row> cache(ConcordCaffeine instance, Duration refresh, Executor executor) {
        return Instances.subscribed(instance.newBuilder(name)
                .refreshAfterWrite(refresh)
                .executor(executor)
                .removalListener((Integer key, Row row, RemovalCause cause) -> {
                    if (!closed.add(row)) {
                        closedTwice.add(row);
                    }
                })
                .build(this::load));
    }

    private Row load(int key) {
        var row = new Row(rows.get(key));

        afterRead.run();
        return row;
    }

    private void put(LoadingCache<Integer, Row> cache, int key, Row row) {
        stored.add(row);
        cache.put(key, row);
    }

    private void holdFirstLoad() {
        if (hasRead.complete(true)) {
            mayEnd.join();
        }
    }

    private Row read(LoadingCache<Integer, Row> cache, Read how, int key) {
        return switch (how) {
            case GET, REFRESH_AHEAD -> cache.get(key);
            case GET_ALL ->
                cache.getAll(List.of(key), missing -> Map.of(key, load(key))).get(key);
            case REFRESH -> cache.refresh(key).join();
            case GET_THEN_PUT ->
                requireNonNullElseGet(cache.getIfPresent(key), () -> {
                    var row = load(key);
                    put(cache, key, row);
                    return row;
                });
        };
    }

    private long change(LoadingCache<Integer, Row> cache, Change how, int key) {
        long version = rows.incrementAndGet(key);
        switch (how) {
            case INVALIDATE -> cache.invalidate(key);
            case INVALIDATE_KEYS -> cache.invalidateAll(List.of(key, KEYS));
            case INVALIDATE_ALL -> cache.invalidateAll();
            case PUT -> put(cache, key, load(key));
            case REMOVE_IF -> cache.asMap().keySet().removeIf(other -> other == key);
            case REFRESH -> cache.refresh(key).join();
        }
        return version;
    }

    static Stream<Arguments> races() {
        return Stream.of(Read.values())
                .flatMap(read -> Stream.of(Change.values()).map(change -> Arguments.of(read, change)));
    }

    @ParameterizedTest
    @MethodSource("races")
    void a_load_does_not_undo_a_change_by_another_instance(Read read, Change change) throws Exception {
        var writer = cache(INSTANCES.first, HOUR, Runnable::run);
        var reader = cache(INSTANCES.second, HOUR, Runnable::run);
        if (read == Read.REFRESH_AHEAD) {
            assertThat(reader.get(7).version()).isZero();
            INSTANCES.store.advance(HOUR.multipliedBy(2));
        }
        afterRead = this::holdFirstLoad;
        var slow = INSTANCES.pool.submit(() -> read(reader, read, 7));
        hasRead.get(30, TimeUnit.SECONDS);

        change(writer, change, 7);
        mayEnd.complete(true);
        slow.get();

        assertThat(List.of(reader.get(7), writer.get(7))).containsOnly(new Row(1));
    }

    @ParameterizedTest
    @EnumSource(names = {"GET", "GET_ALL", "REFRESH_AHEAD"})
    void the_listener_gets_no_value_that_a_racing_read_returns(Read read) {
        var writer = cache(INSTANCES.first, HOUR, Runnable::run);
        var reader = cache(INSTANCES.second, HOUR, Runnable::run);
        if (read == Read.REFRESH_AHEAD) {
            assertThat(reader.get(7).version()).isZero();
            INSTANCES.store.advance(HOUR.multipliedBy(2));
        }
        afterRead = () -> change(writer, Change.INVALIDATE, 7);

        var row = read(reader, read, 7);

        assertThat(closed.contains(row)).isFalse();
        assertThat(reader.getIfPresent(7)).isNull();
    }

    /** A load in an outage, or one that a table has outdated, can be joined although its data has changed. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_caller_takes_neither_null_nor_an_exception_from_an_earlier_load(boolean fails) throws Exception {
        LoadingCache<Integer, Row> cache =
                Instances.subscribed(INSTANCES.first.newBuilder(name).build(key -> {
                    var row = Optional.of(load(key)).filter(found -> found.version() > 0);
                    return fails ? row.orElseThrow() : row.orElse(null);
                }));
        afterRead = this::holdFirstLoad;
        INSTANCES.pool.submit(() -> cache.get(7));
        hasRead.get(30, TimeUnit.SECONDS);
        rows.incrementAndGet(7);
        var late = new FutureTask<>(() -> cache.get(7));
        var thread = new Thread(late);

        thread.start();
        await().until(() -> thread.getState() == Thread.State.WAITING);
        mayEnd.complete(true);

        assertThat(late.get()).isEqualTo(new Row(1));
    }

    @Test
    void three_instances_return_no_stale_value_and_report_each_value_once() throws Exception {
        race(100);
    }

    @Tag("long")
    @Test
    void three_instances_return_no_stale_value_after_many_changes() throws Exception {
        race(5_000);
    }

    private void race(int changes) throws Exception {
        var caches = Stream.of(INSTANCES.first, INSTANCES.second, INSTANCES.add(Map.of("preset", "local")))
                .map(instance -> cache(instance, Duration.ofMillis(5), INSTANCES.pool))
                .toList();
        var returned = new AtomicLongArray(KEYS);
        var left = new AtomicInteger(changes);
        var threads = IntStream.range(0, KEYS)
                .mapToObj(own -> Executors.callable(() -> {
                    var dice = new Random(Long.getLong("random.seed", 1) * KEYS + own);
                    while (left.get() > 0) {
                        var cache = caches.get(dice.nextInt(caches.size()));
                        int key = dice.nextInt(KEYS);
                        long least = returned.get(key);
                        var how = Read.values()[dice.nextInt(dice.nextInt(10) == 0 ? 5 : 3)];
                        assertThat(read(cache, how, key).version())
                                .as("%s of %d", how, key)
                                .isGreaterThanOrEqualTo(least);
                        if (dice.nextInt(20) == 0) {
                            returned.set(
                                    own, change(cache, Change.values()[dice.nextInt(Change.values().length)], own));
                            left.decrementAndGet();
                        }
                    }
                }));

        for (var thread : INSTANCES.pool.invokeAll(threads.toList())) {
            thread.get();
        }
        caches.forEach(cache ->
                stored.addAll(ConcordCaffeine.localSnapshot(cache.asMap()).values()));
        caches.get(0).invalidateAll();

        await().until(() -> closed.containsAll(stored));
        assertThat(closedTwice).isEmpty();
    }
}
