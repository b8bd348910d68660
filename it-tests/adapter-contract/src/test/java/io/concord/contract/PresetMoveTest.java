package io.concord.contract;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.ConcordCachingProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cache moves from the shared preset to the local one and back, without a stale value, a needless load or a lost put. */
class PresetMoveTest {
    private static final long PUT = 1;
    private static final long CHANGED = 2;
    private static final long LOADED = 3;

    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final Warnings warnings = new Warnings();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final AtomicInteger loads = new AtomicInteger();
    private volatile String row = "old";

    @AfterEach
    void stop() throws Exception {
        try (store;
                warnings) {
            stopInstances();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SPRING", "SPRING_WITH_LOADER", "CDI", "QUARKUS"})
    void beside_shared_instances_a_change_reaches_both_kinds_of_values_and_spares_the_other_keys(Binding binding) {
        var shared = start(binding, "shared");
        shared.put(PUT, "only copy");
        var here = start(binding, "local");
        var there = start(binding, "local");
        List.of(shared, here, there).forEach(instance -> instance.load(CHANGED));
        there.load(LOADED);
        row = "new";

        here.evict(CHANGED);
        here.put(4L, "put");

        assertThat(List.of(shared, here, there))
                .extracting(instance -> instance.read(CHANGED))
                .containsOnly("new");
        assertThat(here.read(4L)).isEqualTo("put");
        assertThat(there.read(LOADED)).isEqualTo("old");
        assertThat(shared.read(PUT)).isEqualTo("only copy");
    }

    @Tag("wide")
    @ParameterizedTest
    @EnumSource(names = {"SPRING", "SPRING_WITH_LOADER", "CDI", "QUARKUS"})
    void after_a_move_back_the_puts_are_there_unless_a_local_instance_has_changed_their_keys(Binding binding)
            throws Exception {
        var shared = start(binding, "shared");
        shared.put(PUT, "only copy");
        shared.put(CHANGED, "old");
        shared.load(LOADED);
        stopInstances();
        var local = start(binding, "local");
        awaitEndOfMove(() -> local.read(LOADED));
        row = "new";

        local.evict(CHANGED);
        stopInstances();

        var back = start(binding, "shared");
        assertThat(back.read(PUT)).isEqualTo("only copy");
        assertThat(back.read(CHANGED)).isEqualTo("new");
        assertThat(back.read(LOADED)).as("a load, which the leader has dropped").isEqualTo("new");
    }

    @Test
    void instances_that_load_with_get_and_put_keep_their_equal_values_although_entries_remain() throws Exception {
        var shared = jcache("shared");
        shared.put(PUT, "only copy");
        shared.put(CHANGED, "old");
        stopInstances();
        var here = jcache("local");
        var there = jcache("local");
        awaitEndOfMove(() -> List.of(here, there).forEach(cache -> cache.containsKey(LOADED)));
        row = "new";

        for (int pass = 0; pass < 5; pass++) {
            for (var cache : List.of(here, there)) {
                List.of(CHANGED, LOADED).stream()
                        .filter(key -> cache.get(key) == null)
                        .forEach(key -> cache.put(key, requireNonNull(load(key))));
            }
        }

        assertThat(loads).hasValue(4);
        stopInstances();
        var back = jcache("shared");
        assertThat(back.get(CHANGED)).isNull();
        assertThat(back.get(PUT)).isEqualTo("only copy");
    }

    /** Lets minutes pass in the store, until the instances have learned that the cache is relayed. */
    private void awaitEndOfMove(Runnable use) {
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> {
                    use.run();
                    boolean hasEnded = !warnings.containing("concord cache evict " + Binding.CACHE + " --all")
                            .isEmpty();
                    if (!hasEnded) {
                        store.advance(Duration.ofMinutes(1));
                    }
                    return hasEnded;
                });
    }

    private @Nullable Object load(Object key) {
        loads.incrementAndGet();
        return row;
    }

    private Instance start(Binding binding, String preset) {
        var instance = binding.open(manager(preset), this::load);
        running.add(0, instance);
        return instance;
    }

    private Cache<Object, Object> jcache(String preset) {
        return manager(preset).createCache(Binding.CACHE, new MutableConfiguration<>().setStoreByValue(false));
    }

    private CacheManager manager(String preset) {
        var settings = new Properties();
        settings.put("concord.client.endpoints", store.address());
        settings.put("concord.client.preset", preset);
        var provider = new ConcordCachingProvider();
        running.add(provider);
        return provider.getCacheManager(null, null, settings);
    }

    private void stopInstances() throws Exception {
        while (!running.isEmpty()) {
            running.remove(0).close();
        }
    }
}
