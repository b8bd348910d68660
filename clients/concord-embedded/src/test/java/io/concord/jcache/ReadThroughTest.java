package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.cache.integration.CacheLoaderException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Concurrent callers share the load of a key. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ConcordTest
class ReadThroughTest {
    private final Instances instances;
    private final Table table = new Table();

    ReadThroughTest(EmbeddedConcord store) {
        instances = new Instances(store);
    }

    @AfterEach
    void close() {
        instances.close();
    }

    @Test
    void callers_of_two_instances_load_each_key_once() throws Exception {
        var caches = List.of(
                instances.open(table.readThrough()), instances.open(table.readThrough(), "near-cache=coherent"));
        table.rows.putAll(Map.of("tea", "10", "milk", "3"));
        var calls = new ArrayList<CompletableFuture<?>>();
        table.afterLoad.add(() -> caches.forEach(cache -> {
            calls.add(instances.startUntilWaiting(
                    () -> assertThat(cache.get("tea")).isEqualTo("10")));
            calls.add(instances.startUntilWaiting(
                    () -> assertThat(cache.getAll(Set.of("tea", "milk"))).isEqualTo(table.rows)));
            await().until(() -> cache.containsKey("milk"));
        }));

        caches.get(0).get("tea");

        calls.forEach(CompletableFuture::join);
        assertThat(table.loads).hasValue(2);
    }

    @Test
    void a_caller_after_a_removal_does_not_get_the_running_load() throws Exception {
        var cache = instances.open(table.readThrough());
        var other = instances.open(table.readThrough());
        table.rows.put("tea", "10");
        table.afterLoad.add(() -> {
            table.rows.put("tea", "12");
            other.remove("tea");
            assertThat(instances.start(() -> cache.get("tea")).join()).isEqualTo("12");
        });

        cache.get("tea");

        assertThat(other.get("tea")).isEqualTo("12");
    }

    @Test
    void a_recursive_failing_or_empty_load_holds_up_no_caller() throws Exception {
        var cache = instances.open(table.readThrough());
        var other = instances.open(table.readThrough());
        table.afterLoad.add(() -> {
            cache.get("tea");
            throw new IllegalStateException("the database is down");
        });

        var calls = instances.start(() -> {
            assertThatThrownBy(() -> cache.get("tea")).isInstanceOf(CacheLoaderException.class);
            return instances.together(8, i -> (i % 2 == 0 ? cache : other).get("tea"));
        });

        // A claim that is not released lasts ten seconds.
        assertThat(calls.get(9, TimeUnit.SECONDS)).containsOnlyNulls();
    }
}
