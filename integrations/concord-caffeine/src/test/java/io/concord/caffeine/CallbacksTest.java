package io.concord.caffeine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.stats.StatsCounter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The application's listener and counter in rare situations. */
class CallbacksTest {
    @AutoClose
    private static final Instances INSTANCES = new Instances();

    private final Queue<String> events = new ConcurrentLinkedQueue<>();
    private final ConcordCaffeineBuilder<Integer, String> builder = INSTANCES
            .first
            .newBuilder(Instances.newName())
            .executor(Runnable::run)
            .removalListener((key, value, cause) -> events.add(value + " " + cause));

    @Test
    void a_value_above_the_maximum_weight_is_evicted_once() {
        builder.maximumWeight(5).weigher((key, value) -> 6).recordStats();
        var cache = Instances.subscribed(builder.build(key -> "bob"));

        cache.put(1, "alice");
        assertThat(cache.get(1)).isEqualTo("bob");

        assertThat(cache.stats().evictionCount()).isEqualTo(2);
        await().untilAsserted(() -> assertThat(events).containsExactlyInAnyOrder("alice SIZE", "bob SIZE"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_reload_cannot_bring_back_a_value_that_the_listener_has_got(boolean isExplicit) {
        var checked = new CompletableFuture<Boolean>();
        builder.refreshAfterWrite(Duration.ofMinutes(1)).expireAfterWrite(Duration.ofMinutes(3));
        var cache = Instances.subscribed(builder.build(new CacheLoader<Integer, String>() {
            @Override
            public String load(Integer key) {
                return "alice";
            }

            @Override
            public CompletableFuture<String> asyncReload(Integer key, String old, Executor executor) {
                return checked.thenApply(unchanged -> old);
            }
        }));
        assertThat(cache.get(1)).isEqualTo("alice");
        INSTANCES.store.advance(Duration.ofMinutes(2));
        assertThat(isExplicit ? cache.refresh(1).getNow("alice") : cache.get(1)).isEqualTo("alice");

        INSTANCES.store.advance(Duration.ofMinutes(2));
        cache.cleanUp();
        checked.complete(true);

        assertThat(cache.getIfPresent(1)).isNull();
        await().untilAsserted(() -> assertThat(events).containsExactly("alice EXPIRED"));
    }

    @Test
    void a_failing_counter_stops_no_call() {
        var failing = (StatsCounter) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StatsCounter.class}, (counter, method, arguments) -> {
                    throw new IllegalStateException("the registry is closed");
                });
        var cache = builder.recordStats(() -> failing).build(key -> "alice");

        assertThat(cache.refresh(1)).isCompletedWithValue("alice");
        assertThat(cache.get(1)).isEqualTo("alice");
        assertThat(cache.stats().requestCount()).isZero();
    }
}
