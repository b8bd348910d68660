package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.cache.Cache;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.event.CacheEntryUpdatedListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Processors that share a request behave as if each had its own. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ConcordTest
class GroupedProcessorsTest {
    private final Instances instances;

    GroupedProcessorsTest(EmbeddedConcord store) {
        instances = new Instances(store);
    }

    @AfterEach
    void close() {
        instances.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "coherent"})
    void each_processor_has_its_own_thread_copy_result_and_event(String near) {
        var events = new CopyOnWriteArrayList<Integer>();
        CacheEntryUpdatedListener<String, int[]> listener =
                all -> all.forEach(event -> events.add(Array.getInt(event.getValue(), 0)));
        var listening = instances.open(new MutableConfiguration<String, int[]>()
                .addCacheEntryListenerConfiguration(
                        new MutableCacheEntryListenerConfiguration<>(() -> listener, null, false, false)));
        var caches = Stream.generate(
                        () -> instances.open(new MutableConfiguration<String, int[]>(), "near-cache=" + near))
                .limit(2)
                .toList();
        listening.put("count", new int[1]);

        var results = instances.together(
                12,
                i -> Stream.generate(() -> increment(caches.get(i % 2)))
                        .limit(10)
                        .toList());

        var expected = IntStream.rangeClosed(1, 120).boxed().toList();
        assertThat(results.stream().flatMap(List::stream).sorted()).isEqualTo(expected);
        await().untilAsserted(() -> assertThat(events).isEqualTo(expected));
    }

    @Test
    void instances_that_take_turns_at_a_crowded_key_lose_no_update() {
        var caches = Stream.generate(() -> instances.open(new MutableConfiguration<String, Integer>()))
                .limit(2)
                .toList();
        caches.get(0).put("count", 0);

        var results = instances.together(
                16,
                i -> Stream.generate(() -> caches.get(i % 2).<Integer>invoke("count", (entry, arguments) -> {
                            entry.setValue(entry.getValue() + 1);
                            return entry.getValue();
                        }))
                        .limit(30)
                        .toList());

        assertThat(results.stream().flatMap(List::stream).sorted())
                .isEqualTo(IntStream.rangeClosed(1, 480).boxed().toList());
    }

    private static int increment(Cache<String, int[]> cache) {
        var caller = Thread.currentThread();
        int count = cache.invoke("count", (entry, arguments) -> {
            assertThat(Thread.currentThread()).isSameAs(caller);
            entry.setValue(entry.getValue());
            return ++entry.getValue()[0];
        });
        assertThatThrownBy(() -> cache.invoke("count", (entry, arguments) -> {
                    assertThat(entry.getValue()[0]).isGreaterThanOrEqualTo(count);
                    entry.getValue()[0] = -1;
                    throw new IllegalStateException("failure " + count);
                }))
                .hasRootCauseMessage("failure " + count);
        assertThat(cache.get("count")[0]).isGreaterThanOrEqualTo(count);
        return count;
    }

    @Test
    void a_result_from_a_value_that_was_never_stored_does_not_count() throws Exception {
        var cache = instances.open(new MutableConfiguration<String, String>());
        var other = instances.open(new MutableConfiguration<String, String>());
        cache.put("tea", "10");
        var seen = new CopyOnWriteArrayList<String>();
        var readers = new ArrayList<CompletableFuture<String>>();

        cache.invoke("tea", (entry, arguments) -> {
            if (readers.isEmpty()) {
                other.put("tea", "12");
                readers.add(instances.startUntilWaiting(() -> cache.invoke("tea", (later, none) -> {
                    seen.add(later.getValue());
                    return later.getValue();
                })));
            }
            entry.setValue(entry.getValue() + "!");
            return true;
        });

        assertThat(readers.get(0).join()).isEqualTo("12!");
        assertThat(seen).containsExactly("10!", "12!");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_caller_does_not_wait_for_a_later_processor(boolean isOvertaken) {
        var cache = instances.open(new MutableConfiguration<String, String>());
        cache.put("tea", "10");
        var returned = new CompletableFuture<Boolean>();

        var removals = new ArrayList<CompletableFuture<String>>();
        cache.invoke("tea", (entry, arguments) -> {
            entry.setValue("12");
            if (removals.isEmpty() && isOvertaken) {
                cache.put("tea", "11");
            }
            return removals.isEmpty()
                    && removals.add(instances.startUntilWaiting(() -> cache.invoke("tea", (later, none) -> {
                        returned.join();
                        var value = later.getValue();
                        later.remove();
                        return value;
                    })));
        });
        returned.complete(true);

        assertThat(removals.get(0).join()).isEqualTo("12");
        assertThat(cache.get("tea")).isNull();
    }
}
