package io.concord.caffeine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.google.common.cache.CacheBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generated calls on a pool of threads get the answers, loads, removal events and statistics of real Caffeine and Guava. */
// Justification: the loaders return null on purpose.
@SuppressWarnings("NullAway")
class LibraryComparisonTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int KEYS = 8;

    /** A step of time takes an hour, so no real delay can cross these limits. */
    private static final Duration REFRESH = Duration.ofMinutes(90);

    private static final Duration EXPIRY = Duration.ofMinutes(210);

    @AutoClose
    private static final Instances INSTANCES = new Instances();

    private final AtomicLong nanos = new AtomicLong();

    enum Kind {
        CAFFEINE,
        CAFFEINE_WITH_BULK_AND_REFRESH,
        CAFFEINE_WITH_EXPIRY,
        GUAVA,
        GUAVA_WITH_BULK_AND_REFRESH
    }

    private interface Call {
        @Nullable Object run(int key, List<Integer> keys) throws Exception;
    }

    /** One cache with its source of data. A miss without a load would make a later put evict, so each such miss puts at once. */
    private static final class Subject {
        final Map<String, Call> calls = new TreeMap<>();
        final List<String> loads = new ArrayList<>();
        final Queue<String> events = new ConcurrentLinkedQueue<>();
        Map<Integer, String> view = Map.of();
        Supplier<Object> stats = () -> "";
        Runnable cleanUp = () -> {};
        int step;

        String value(int key) {
            return key + "@" + step;
        }

        @Nullable String load(int key) throws IOException {
            loads.add("load " + key);
            return switch ((step + key) % 13) {
                case 0 -> null;
                case 1 -> throw new IOException("no database");
                case 2 -> throw new ArithmeticException("no number");
                default -> value(key);
            };
        }

        Map<Integer, String> loadAll(Iterable<? extends Integer> keys) throws IOException {
            loads.add("loadAll " + keys);
            var found = new LinkedHashMap<Integer, String>();
            for (int key : keys) {
                Optional.ofNullable(found.isEmpty() ? value(key) : load(key)).ifPresent(value -> found.put(key, value));
            }
            return found;
        }

        void removed(@Nullable Object key, @Nullable Object value, Enum<?> cause) {
            events.add(key + " " + value + " " + cause);
        }

        void add(String name, BiConsumer<Integer, List<Integer>> call) {
            calls.put(name, (key, keys) -> {
                call.accept(key, keys);
                return null;
            });
        }

        void addCommon(
                Map<Integer, String> map,
                Function<Integer, String> getIfPresent,
                Function<List<Integer>, Map<Integer, String>> getAllPresent) {
            view = map;
            calls.put(
                    "getIfPresent",
                    (key, keys) ->
                            Optional.ofNullable(getIfPresent.apply(key)).orElseGet(() -> map.put(key, value(key))));
            calls.put("getAllPresent", (key, keys) -> {
                var found = getAllPresent.apply(keys.stream().distinct().toList());
                map.putAll(keys.stream()
                        .distinct()
                        .filter(one -> !found.containsKey(one))
                        .collect(Collectors.toMap(one -> one, this::value)));
                return found;
            });
            calls.put("containsKey", (key, keys) -> map.containsKey(key) ? "present" : map.put(key, value(key)));
            calls.put("put the same", (key, keys) -> map.put(key, map.getOrDefault(key, value(key))));
            calls.put("remove", (key, keys) -> map.remove(key));
            calls.put("size", (key, keys) -> map.size());
        }

        List<Object> run(String name, List<Integer> keys) {
            step++;
            loads.clear();
            String answer;
            try {
                answer = String.valueOf(calls.get(name).run(keys.get(0), keys));
            } catch (Exception e) {
                answer = e.getClass() + " " + e.getCause();
            }
            return List.of(answer, List.copyOf(loads), stats.get().toString().replaceAll("totalLoadTime=\\d+", ""));
        }
    }

    @ParameterizedTest
    @EnumSource
    void one_instance_acts_like_the_real_library(Kind kind) throws Exception {
        compare(kind, 150);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void one_instance_acts_like_the_real_library_for_many_calls(Kind kind) throws Exception {
        compare(kind, 5_000);
    }

    private void compare(Kind kind, int steps) throws Exception {
        var both = kind.name().startsWith("GUAVA") ? ofGuava(kind) : ofCaffeine(kind);
        var real = both.get(0);
        var ours = both.get(1);
        Instances.subscribe(ours.view);
        var names = List.copyOf(real.calls.keySet());
        var dice = new Random(SEED);
        var pool = Executors.newFixedThreadPool(4);
        try {
            for (int step = 0; step < steps; step++) {
                if (dice.nextInt(10) == 0) {
                    passAnHour(both);
                }
                var name = names.get(dice.nextInt(names.size()));
                var keys = dice.ints(3, 0, KEYS).boxed().toList();
                var call = "seed " + SEED + ", step " + step + ": " + name + keys;

                assertThat(pool.submit(() -> ours.run(name, keys)).get())
                        .as(call)
                        .isEqualTo(real.run(name, keys));
                if (ours.events.size() < real.events.size()) {
                    await(call + real.events).until(() -> ours.events.size() >= real.events.size());
                }
                assertThat(ours.events).as(call).containsExactlyInAnyOrderElementsOf(real.events);
                both.forEach(subject -> subject.events.clear());
            }
        } finally {
            pool.shutdown();
        }
    }

    private void passAnHour(List<Subject> both) {
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        INSTANCES.store.advance(Duration.ofHours(1));
        both.forEach(subject -> subject.cleanUp.run());
    }

    private List<Subject> ofCaffeine(Kind kind) {
        var real =
                Caffeine.newBuilder().ticker(nanos::get).executor(Runnable::run).recordStats();
        var ours = INSTANCES
                .first
                .newBuilder(Instances.newName())
                .executor(Runnable::run)
                .recordStats();
        boolean isBulk = kind == Kind.CAFFEINE_WITH_BULK_AND_REFRESH;
        if (isBulk) {
            real.refreshAfterWrite(REFRESH).expireAfterWrite(EXPIRY);
            ours.refreshAfterWrite(REFRESH).expireAfterWrite(EXPIRY);
        } else if (kind == Kind.CAFFEINE_WITH_EXPIRY) {
            var expiry = Expiry.creating((key, value) -> key.hashCode() % 2 == 0 ? REFRESH : EXPIRY);
            real.expireAfter(expiry);
            ours.expireAfter(expiry);
        } else {
            real.expireAfterAccess(REFRESH);
            ours.expireAfterAccess(REFRESH);
        }
        return List.of(
                caffeine(
                        isBulk,
                        (subject, loader) ->
                                real.removalListener(subject::removed).build(loader)),
                caffeine(
                        isBulk,
                        (subject, loader) ->
                                ours.removalListener(subject::removed).build(loader)));
    }

    private static Subject caffeine(
            boolean isBulk, BiFunction<Subject, CacheLoader<Integer, String>, LoadingCache<Integer, String>> builder) {
        var subject = new Subject();
        var cache = builder.apply(
                subject,
                !isBulk
                        ? subject::load
                        : new CacheLoader<>() {
                            @Override
                            public @Nullable String load(Integer key) throws IOException {
                                return subject.load(key);
                            }

                            @Override
                            public Map<Integer, String> loadAll(Set<? extends Integer> keys) throws IOException {
                                return subject.loadAll(keys);
                            }
                        });
        // Caffeine 3.2 loses a miss if single loads for getAll return null and then fail.
        subject.stats = () -> isBulk ? cache.stats() : cache.stats().toString().replaceAll("missCount=\\d+", "");
        subject.cleanUp = cache::cleanUp;
        subject.addCommon(cache.asMap(), cache::getIfPresent, cache::getAllPresent);
        subject.calls.put("get", (key, keys) -> cache.get(key));
        subject.calls.put("get with a function", (key, keys) -> cache.get(key, subject::value));
        subject.calls.put("getAll", (key, keys) -> cache.getAll(keys));
        subject.calls.put("refresh", (key, keys) -> cache.refresh(key).join());
        subject.calls.put(
                "refreshAll",
                (key, keys) ->
                        cache.refreshAll(keys).exceptionally(failure -> null).join());
        subject.add("put", (key, keys) -> cache.put(key, subject.value(key)));
        subject.add("invalidate", (key, keys) -> cache.invalidate(key));
        subject.add(
                "invalidateAll", (key, keys) -> clearOr(key, cache::invalidateAll, () -> cache.invalidateAll(keys)));
        return subject;
    }

    private static void clearOr(int key, Runnable clear, Runnable usual) {
        (key == 0 ? clear : usual).run();
    }

    private List<Subject> ofGuava(Kind kind) {
        var real = CacheBuilder.newBuilder()
                .recordStats()
                .expireAfterWrite(EXPIRY)
                .ticker(new com.google.common.base.Ticker() {
                    @Override
                    public long read() {
                        return nanos.get();
                    }
                });
        var ours = INSTANCES
                .first
                .newGuavaBuilder(Instances.newName())
                .recordStats()
                .expireAfterWrite(EXPIRY);
        boolean isBulk = kind == Kind.GUAVA_WITH_BULK_AND_REFRESH;
        if (isBulk) {
            real.refreshAfterWrite(REFRESH);
            ours.refreshAfterWrite(REFRESH);
        }
        var ofReal = new GuavaSource(isBulk);
        var ofOurs = new GuavaSource(isBulk);
        return List.of(
                ofReal.of(real.removalListener(ofReal::removed).build(ofReal)),
                ofOurs.of(ours.removalListener(ofOurs::removed).build(ofOurs)));
    }

    private static final class GuavaSource extends com.google.common.cache.CacheLoader<Integer, String> {
        private final Subject subject = new Subject();
        private final boolean isBulk;

        GuavaSource(boolean isBulk) {
            this.isBulk = isBulk;
        }

        @Override
        public @Nullable String load(Integer key) throws IOException {
            return subject.load(key);
        }

        @Override
        public Map<Integer, String> loadAll(Iterable<? extends Integer> keys) throws Exception {
            return isBulk ? subject.loadAll(keys) : super.loadAll(keys);
        }

        void removed(com.google.common.cache.RemovalNotification<Object, Object> event) {
            subject.removed(event.getKey(), event.getValue(), event.getCause());
        }

        Subject of(com.google.common.cache.LoadingCache<Integer, String> cache) {
            subject.stats = cache::stats;
            subject.cleanUp = cache::cleanUp;
            subject.addCommon(cache.asMap(), cache::getIfPresent, cache::getAllPresent);
            subject.calls.put("get", (key, keys) -> cache.get(key));
            subject.calls.put("getUnchecked", (key, keys) -> cache.getUnchecked(key));
            subject.calls.put("get with a callable", (key, keys) -> cache.get(key, () -> load(key)));
            // Guava repeats a failed refresh for each duplicate of a key.
            subject.calls.put("getAll", (key, keys) -> cache.getAll(new LinkedHashSet<>(keys)));
            subject.add("refresh", (key, keys) -> cache.refresh(key));
            subject.add("put", (key, keys) -> cache.put(key, subject.value(key)));
            subject.add("invalidate", (key, keys) -> cache.invalidate(key));
            subject.add(
                    "invalidateAll",
                    (key, keys) -> clearOr(key, cache::invalidateAll, () -> cache.invalidateAll(keys)));
            return subject;
        }
    }
}
