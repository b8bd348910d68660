package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.UnavailableException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import javax.cache.Cache;
import javax.cache.CacheException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The cache and the database stay equal when several instances write through. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ConcordTest
class RacingWritersTest {
    private final Instances instances;
    private final Table table = new Table();

    RacingWritersTest(EmbeddedConcord store) {
        instances = new Instances(store);
    }

    @AfterEach
    void close() {
        instances.close();
    }

    @Test
    void only_the_winner_of_a_condition_reaches_the_writer() throws Exception {
        var caches = List.of(open(), open(), open());

        for (int round = 0; round < 5; round++) {
            assertThat(instances.together(3, i -> caches.get(i).putIfAbsent("seat", "guest" + i)))
                    .containsOnlyOnce(true);
            var guest = table.rows.get("seat");
            assertThat(instances.together(3, i -> caches.get(i).replace("seat", guest, "heir" + i)))
                    .containsOnlyOnce(true);
            var heir = table.rows.get("seat");
            assertThat(instances.together(3, i -> caches.get(i).remove("seat", heir)))
                    .containsOnlyOnce(true);
        }

        assertThat(table.writes).hasValue(15);
    }

    @Test
    void racing_puts_and_processors_leave_the_rows_in_the_cache() throws Exception {
        var caches = List.of(open(), open(), open());
        table.rows.put("count", "");

        for (int round = 0; round < 8; round++) {
            instances.together(3, i -> {
                caches.get(i).putAll(Map.of("key" + i, "by " + i, "key" + (i + 1) % 3, "by " + i));
                caches.get(i).put("tea", "by " + i);
                return append(caches.get(i));
            });
            assertThat(caches.get(0).getAll(table.rows.keySet())).isEqualTo(table.rows);
        }

        assertThat(table.rows.get("count")).hasSize(24);
        assertThat(table.loads).hasValue(1);
    }

    @Test
    void a_load_or_a_clear_during_the_writer_does_not_repeat_a_processor() throws Exception {
        var cache = open();
        var other = open();
        table.rows.put("count", "");
        table.afterWrite.addAll(List.of(() -> other.get("count"), other::clear));

        append(cache);
        append(cache);

        assertThat(other.containsKey("count")).isTrue();
        assertThat(other.get("count")).isEqualTo("++").isEqualTo(table.rows.get("count"));
    }

    @Test
    void a_value_that_the_store_refuses_removes_the_stale_entry() throws Exception {
        var cache = open("caches.rows.evictable=false", "caches.rows.max-entries=1");
        List<BiConsumer<String, String>> changes =
                List.of(cache::put, cache::replace, (key, value) -> cache.putAll(Map.of(key, value)));

        for (var change : changes) {
            cache.put("page", "short");
            assertThatThrownBy(() -> change.accept("page", "x".repeat(1_200_000)))
                    .isInstanceOf(RefusedException.class);
            assertThat(cache.containsKey("page")).isFalse();
        }
    }

    @Test
    @Tag("wide")
    void an_outage_after_the_writer_removes_the_stale_entry_later(EmbeddedConcord store) throws Exception {
        var cache = open("timeout-millis=3000");
        var other = open();
        other.put("tea", "10");
        var outage = new CompletableFuture<AutoCloseable>();
        table.afterWrite.add(() -> outage.complete(store.makeUnavailable()));

        assertThatThrownBy(() -> cache.put("tea", "12")).isInstanceOf(CacheException.class);
        outage.join().close();

        await().until(() -> other.get("tea").equals("12"));
    }

    @Test
    @Tag("wide")
    void a_slow_writer_keeps_its_key_through_a_clear() throws Exception {
        var cache = open();
        var other = open("timeout-millis=4000");
        table.afterWrite.add(() -> {
            cache.clear();
            assertThatThrownBy(() -> other.putIfAbsent("seat", "bob")).isInstanceOf(UnavailableException.class);
        });

        assertThat(cache.putIfAbsent("seat", "alice")).isTrue();

        assertThat(table.rows).containsEntry("seat", "alice");
    }

    @Test
    @Tag("wide")
    void a_dead_writer_loses_its_key() throws Exception {
        var cache = open();
        var other = open();
        table.afterWrite.add(() -> {
            cache.getCacheManager().close();
            other.put("seat", "bob");
        });

        assertThatThrownBy(() -> cache.put("seat", "alice")).isInstanceOf(RuntimeException.class);

        assertThat(other.get("seat")).isEqualTo("bob");
    }

    private static boolean append(Cache<String, String> cache) {
        return cache.invoke("count", (entry, arguments) -> {
            entry.setValue(entry.getValue() + "+");
            return true;
        });
    }

    private Cache<String, String> open(String... settings) {
        return instances.open(table.writeThrough(), settings);
    }
}
