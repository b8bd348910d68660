package io.concord.caffeine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Several caches with one name in one instance, as tests and applications that rebuild a cache have them. */
class BuiltAgainTest {
    @AutoClose
    private static final Instances INSTANCES = new Instances();

    private final String name = Instances.newName();
    private final Queue<String> events = new ConcurrentLinkedQueue<>();

    private LoadingCache<Integer, String> build(String label, int size) {
        return Instances.subscribed(INSTANCES
                .first
                .newBuilder(name)
                .maximumSize(size)
                .executor(Runnable::run)
                .removalListener((key, value, cause) -> events.add(label + " got " + value))
                .build(key -> label + " " + key));
    }

    @Test
    void each_cache_has_its_own_values_loader_limit_and_listener() {
        var earlier = build("earlier", 10);
        assertThat(earlier.getAll(List.of(1, 2, 3))).hasSize(3);

        var later = build("later", 1);

        assertThat(later.getAll(List.of(1, 2))).containsValues("later 1", "later 2");
        assertThat(earlier.getIfPresent(1)).isEqualTo("earlier 1");
        assertThat(List.of(earlier.estimatedSize(), later.estimatedSize())).containsExactly(3L, 1L);
        assertThat(events).containsExactly("later got later 1");
    }

    @Test
    void a_cache_keeps_no_setting_of_the_builder_before_it() {
        Cache<Integer, String> earlier = Instances.subscribed(INSTANCES
                .first
                .newBuilder(name)
                .maximumSize(1)
                .expireAfterWrite(Duration.ofMinutes(1))
                .build());
        earlier.put(3, "carol");
        Cache<Integer, String> later = INSTANCES.first.newBuilder(name).build();
        later.put(1, "alice");
        later.put(2, "bob");

        INSTANCES.store.advance(Duration.ofMinutes(2));

        assertThat(later.getAllPresent(List.of(1, 2))).hasSize(2);
        assertThat(earlier.getIfPresent(3)).isNull();
    }

    @Test
    void each_change_reaches_all_caches_of_the_name() {
        Cache<Integer, String> remote =
                Instances.subscribed(INSTANCES.second.newBuilder(name).build());
        var own = List.of(build("earlier", 10), build("later", 10));
        List<Consumer<Cache<Integer, String>>> changes =
                List.of(cache -> cache.invalidate(1), Cache::invalidateAll, cache -> cache.put(1, "new"));

        for (var writer : List.of(own.get(0), own.get(1), remote)) {
            for (var change : changes) {
                remote.invalidateAll();
                own.forEach(cache -> assertThat(cache.get(1)).endsWith(" 1"));

                change.accept(writer);

                own.forEach(cache -> assertThat(cache.getIfPresent(1)).isIn(null, "new"));
            }
        }
    }

    @Test
    void the_values_of_a_cache_that_is_no_longer_used_are_freed() {
        var values = Stream.generate(() -> {
                    Cache<Integer, Object> cache =
                            INSTANCES.first.newBuilder(name).build();
                    return new WeakReference<>(cache.get(1, key -> new Object()));
                })
                .limit(5)
                .toList();

        await().until(() -> {
            System.gc();
            return values.subList(0, 4).stream().allMatch(value -> value.refersTo(null));
        });
    }
}
