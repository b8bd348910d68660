package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.AccessedExpiryPolicy;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.Duration;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import javax.cache.expiry.TouchedExpiryPolicy;
import javax.cache.integration.CompletionListenerFuture;
import org.ehcache.core.config.DefaultConfiguration;
import org.ehcache.impl.internal.TimeSourceConfiguration;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Generated calls of a local JCache get Ehcache's answers in one instance, and no stale value in three. */
@Tag("random")
class LocalSequencesTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int CALLS = Integer.getInteger("property.tries", 200) / 4;

    /** With fewer, some kinds of change never meet an instance that lacks the key. */
    private static final int CALLS_BESIDE_CHANGES = Math.max(50, CALLS);

    private static final int KEYS = 4;
    private static final Duration TEN_HOURS = new Duration(TimeUnit.HOURS, 10);
    private static final List<ExpiryPolicy> POLICIES = List.of(
            new CreatedExpiryPolicy(TEN_HOURS),
            new ModifiedExpiryPolicy(TEN_HOURS),
            new AccessedExpiryPolicy(TEN_HOURS),
            new TouchedExpiryPolicy(TEN_HOURS),
            new OwnPolicy());

    /** The steps that never remove a key. */
    private static final Set<String> KEEPING =
            Set.of("get", "getAll", "getAndPut", "putIfAbsent", "load by invoke", "put", "putAll");

    private final LocalManagers instances = new LocalManagers();
    private final Random random = new Random(SEED);
    private final Map<Integer, ExecutorService> pool = new TreeMap<>();

    private static final class OwnPolicy implements ExpiryPolicy {
        @Override
        public Duration getExpiryForCreation() {
            return Duration.ONE_HOUR;
        }

        @Override
        public Duration getExpiryForAccess() {
            return TEN_HOURS;
        }

        @Override
        public Duration getExpiryForUpdate() {
            return Duration.ETERNAL;
        }
    }

    private record Step(String name, Function<Cache<Integer, String>, @Nullable Object> call) {
        static Step doing(String name, Consumer<Cache<Integer, String>> call) {
            return new Step(name, cache -> {
                call.accept(cache);
                return null;
            });
        }
    }

    @AfterEach
    void close() {
        retireThreads();
        instances.close();
    }

    private void retireThreads() {
        pool.values().forEach(ExecutorService::shutdown);
        pool.clear();
    }

    @ParameterizedTest
    @CsvSource({"change, 1", "load, 1", "change, 4", "load, 4"})
    void one_instance_answers_like_ehcache(String putAfterMiss, int threads) {
        var manager = instances.start("put-after-miss=" + putAfterMiss);
        var millis = new AtomicLong();
        var withClock = new DefaultConfiguration(getClass().getClassLoader(), new TimeSourceConfiguration(millis::get));
        try (var peer = new EhcacheCachingProvider().getCacheManager(URI.create("urn:peer"), withClock)) {
            // Only a cache without a loader and a writer depends on the misses of a thread.
            for (int kind = 0; kind < 4 * POLICIES.size(); kind += threads == 1 ? 1 : 4) {
                var tables = List.of(new PriceTable(), new PriceTable());
                var ours = manager.createCache("prices" + kind, configuration(tables.get(0), kind));
                var theirs = peer.createCache("prices" + kind, configuration(tables.get(1), kind));
                compare(List.of(ours, theirs), tables, threads, () -> {
                    millis.addAndGet(TimeUnit.HOURS.toMillis(6));
                    instances.store.advance(java.time.Duration.ofHours(6));
                });
            }
        }
    }

    /** The comparison leaves this call out: unlike the specification, Ehcache counts it as an access if the cache has a loader. */
    @Test
    void replacing_a_value_with_an_equal_one_is_not_an_access() {
        var configuration =
                new PriceTable().cached(true, false).setExpiryPolicyFactory(AccessedExpiryPolicy.factoryOf(TEN_HOURS));
        var cache = instances.start().createCache("prices", configuration);
        cache.putAll(Map.of(1, "same", 2, "other"));
        instances.store.advance(java.time.Duration.ofHours(6));

        assertThat(cache.replace(1, "same", "same")).isTrue();
        assertThat(cache.replace(2, "same", "same")).isFalse();
        instances.store.advance(java.time.Duration.ofHours(6));

        assertThat(cache.containsKey(1)).as("the replaced entry").isFalse();
        assertThat(cache.containsKey(2)).as("the entry that was only compared").isTrue();
    }

    private static MutableConfiguration<Integer, String> configuration(PriceTable table, int kind) {
        table.rows.putAll(Map.of(0, "0", 1, "1"));
        return table.cached((kind & 1) != 0, (kind & 2) != 0).setExpiryPolicyFactory(() -> POLICIES.get(kind / 4));
    }

    private void compare(List<Cache<Integer, String>> caches, List<PriceTable> tables, int threads, Runnable passTime) {
        var ours = caches.get(0);
        var history = new ArrayList<String>();
        for (int call = 0; call < (threads == 1 ? CALLS : 3 * CALLS); call++) {
            if (random.nextInt(12) == 0) {
                history.add(0, "six hours");
                passTime.run();
            }
            int key = random.nextInt(KEYS);
            var steps = steps(key, "" + random.nextInt(3), "" + random.nextInt(3));
            var step = threads == 1 ? steps.get(random.nextInt(steps.size())) : ofPool(steps, key);
            int number = random.nextInt(threads);
            var thread = pool.computeIfAbsent(number, absent -> Executors.newSingleThreadExecutor());
            history.add(0, step.name() + " " + key + " on thread " + number);

            assertThat(CompletableFuture.supplyAsync(() -> outcome(step, ours, tables.get(0)), thread)
                            .join())
                    .as(
                            "%s with -Drandom.seed=%d, newest first: %s",
                            ours.getName(), SEED, history.stream().limit(25).toList())
                    .isEqualTo(outcome(step, caches.get(1), tables.get(1)));
            if (threads > 1 && !KEEPING.contains(step.name())) {
                // After a removal, the put of a thread that has missed before may be a slow load.
                retireThreads();
            }
        }
    }

    /** Prefers reads, so that misses stay open. A put reads its keys first, because it could otherwise be a slow load. */
    private Step ofPool(List<Step> all, int key) {
        int choice = random.nextInt(6);
        var names = choice < 3 ? Set.of("get", "getAll") : KEEPING;
        var steps = all.stream()
                .filter(step -> choice == 0 || names.contains(step.name()))
                .toList();
        var step = steps.get(random.nextInt(steps.size()));
        return Set.of("put", "putAll").contains(step.name())
                ? new Step(
                        step.name(),
                        cache -> cache.get(key) + " " + cache.get((key + 1) % KEYS) + " "
                                + step.call().apply(cache))
                : step;
    }

    private static String outcome(Step step, Cache<Integer, String> cache, PriceTable table) {
        var answer = step.call().apply(cache);
        // Another thread looks, so that its misses do not turn the next put into a load.
        var cached = CompletableFuture.supplyAsync(() ->
                IntStream.range(0, KEYS).filter(cache::containsKey).boxed().toList());
        return answer + ", cached " + cached.join() + ", rows " + table.rows + ", loads " + table.loads;
    }

    private static List<Step> steps(int key, String value, String other) {
        int next = (key + 1) % KEYS;
        var keys = Set.of(key, next);
        return List.of(
                new Step("get", cache -> cache.get(key)),
                new Step("getAll", cache -> new TreeMap<>(cache.getAll(keys))),
                new Step("getAndPut", cache -> cache.getAndPut(key, value)),
                new Step("putIfAbsent", cache -> cache.putIfAbsent(key, value)),
                new Step("remove", cache -> cache.remove(key)),
                new Step("remove if", cache -> cache.remove(key, value)),
                new Step("getAndRemove", cache -> cache.getAndRemove(key)),
                new Step("replace", cache -> cache.replace(key, value)),
                new Step("replace if", cache -> cache.replace(key, other, other.equals(value) ? "new" : value)),
                new Step("getAndReplace", cache -> cache.getAndReplace(key, value)),
                new Step(
                        "iterator",
                        cache -> StreamSupport.stream(cache.spliterator(), false)
                                .map(entry -> entry.getKey() + "=" + entry.getValue())
                                .sorted()
                                .toList()),
                new Step("read by invoke", cache -> cache.invoke(key, (entry, arguments) -> entry.getValue())),
                new Step(
                        "load by invoke",
                        cache -> cache.invoke(key, (entry, arguments) -> {
                            if (entry.getValue() == null) {
                                entry.setValue(value);
                            }
                            return entry.getValue();
                        })),
                Step.doing("remove by invoke", cache -> removeIfPresent(cache, key)),
                Step.doing("put", cache -> cache.put(key, value)),
                Step.doing("putAll", cache -> cache.putAll(Map.of(key, value, next, other))),
                Step.doing("removeAll of keys", cache -> cache.removeAll(keys)),
                key == 0 ? Step.doing("clear", Cache::clear) : new Step("loadAll", cache -> preload(cache, keys)),
                key == 0
                        ? Step.doing("removeAll", Cache::removeAll)
                        : Step.doing("loadAll again", cache -> loadAll(cache, keys, true)));
    }

    private static void removeIfPresent(Cache<Integer, String> cache, int key) {
        cache.invoke(key, (entry, arguments) -> {
            if (entry.exists()) {
                entry.remove();
            }
            return true;
        });
    }

    /** Reads the keys, too: unlike the specification, Ehcache counts this as an access of the present ones. */
    private static Map<Integer, String> preload(Cache<Integer, String> cache, Set<Integer> keys) {
        loadAll(cache, keys, false);
        return new TreeMap<>(cache.getAll(keys));
    }

    private static void loadAll(Cache<Integer, String> cache, Set<Integer> keys, boolean replacing) {
        var done = new CompletionListenerFuture();
        cache.loadAll(keys, replacing, done);
        assertThat(done).succeedsWithin(LocalInstance.PATIENCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"change", "load"})
    void three_instances_return_no_stale_value_and_stop_loading_after_the_last_change(String putAfterMiss) {
        var managers = Stream.generate(() -> instances.start("put-after-miss=" + putAfterMiss))
                .limit(3)
                .toList();
        for (var style : LoadStyle.values()) {
            var table = new PriceTable();
            IntStream.range(0, KEYS).forEach(key -> table.rows.put(key, "0"));
            var caches = managers.stream()
                    .map(manager -> manager.createCache(style.name(), style.of(table)))
                    .toList();
            for (int call = 0; call < CALLS_BESIDE_CHANGES; call++) {
                findDuringChange(style, caches, table);
            }

            // An earlier miss without a put can cost its thread one more load.
            Stream.concat(caches.stream(), caches.stream()).forEach(cache -> style.find(cache, table, 0));
            table.loads.set(0);
            caches.forEach(cache -> style.find(cache, table, 0));
            assertThat(table.loads).as("%s with -Drandom.seed=%d", style, SEED).hasValue(0);
        }
    }

    /** A change comes before the read, overtakes its load, or is left out. */
    private void findDuringChange(LoadStyle style, List<Cache<Integer, String>> caches, PriceTable table) {
        int key = random.nextInt(KEYS);
        var writer = caches.get(random.nextInt(3));
        var reader = caches.get(random.nextInt(3));
        // A thread that reads a put of its own instance may overwrite that put, as in Ehcache.
        boolean readsPut = style == LoadStyle.GET_AGAIN_AND_PUT && reader.equals(writer);
        switch (random.nextInt(8)) {
            case 0 -> change(writer, table, key, false);
            case 1 -> {
                table.rows.put(key, "" + random.nextLong());
                removeIfPresent(writer, key);
            }
            case 2, 3 -> table.once(() -> change(writer, table, key, readsPut));
            default -> table.meanwhile = () -> {};
        }
        var before = table.rows.get(key);

        var found = style.find(reader, table, key);

        table.meanwhile = () -> {};
        assertThat(found).as("%s with -Drandom.seed=%d", style, SEED).isIn(before, table.rows.get(key));
    }

    private void change(Cache<Integer, String> cache, PriceTable table, int key, boolean onlyRemoves) {
        var row = "" + random.nextLong();
        var old = table.rows.put(key, row);
        List<Runnable> removals = List.of(
                () -> cache.remove(key),
                () -> cache.remove(key, old),
                () -> cache.getAndRemove(key),
                () -> cache.removeAll(Set.of(key)),
                cache::removeAll,
                cache::clear);
        List<Runnable> puts = List.of(
                () -> cache.put(key, row),
                () -> cache.putAll(Map.of(key, row)),
                () -> cache.getAndPut(key, row),
                () -> cache.replace(key, row),
                () -> cache.replace(key, old, row),
                () -> loadAll(cache, Set.of(key), true));
        var changes = onlyRemoves || random.nextBoolean() ? removals : puts;
        changes.get(random.nextInt(changes.size())).run();
    }
}
