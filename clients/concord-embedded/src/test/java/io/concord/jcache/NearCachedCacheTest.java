package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.settings.NearSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.Cache;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.event.CacheEntryEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Near caches, while another JVM without one changes the same entries. */
@ConcordTest
class NearCachedCacheTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final SharedStore shared;

    NearCachedCacheTest(EmbeddedConcord store) {
        shared = new SharedStore(store);
    }

    @AfterEach
    void close() {
        shared.close();
    }

    @ParameterizedTest
    @EnumSource
    void a_cache_reads_its_own_writes_at_once(NearSettings.Mode mode) {
        var cache = cache(mode);
        for (var i = 0; i < 50; i++) {
            var value = Integer.toString(i);
            cache.put("alice", value);
            assertThat(cache.get("alice")).isEqualTo(value);
            assertThat(cache.getAll(Set.of("alice"))).isEqualTo(Map.of("alice", value));
        }

        cache.invoke("alice", (entry, arguments) -> {
            entry.setValue(entry.getValue() + "!");
            return null;
        });
        assertThat(cache.get("alice")).isEqualTo("49!");
        assertThat(cache.replace("alice", "49!", "50")).isTrue();
        assertThat(cache.get("alice")).isEqualTo("50");
        assertThat(cache.remove("alice")).isTrue();
        assertThat(cache.get("alice")).isNull();
        cache.putAll(Map.of("alice", "a", "bob", "b"));
        assertThat(cache.get("bob")).isEqualTo("b");
        cache.clear();
        assertThat(cache.get("alice")).isNull();
        assertThat(cache.get("bob")).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = {"OFF", "VALIDATED"})
    void writes_of_another_jvm_are_read_at_once(NearSettings.Mode mode) {
        var ours = cache(mode);
        var theirs = cache(NearSettings.Mode.OFF);
        for (var i = 0; i < 50; i++) {
            theirs.put("alice", Integer.toString(i));

            assertThat(ours.get("alice")).isEqualTo(Integer.toString(i));
            assertThat(ours.get("alice")).isEqualTo(Integer.toString(i));
        }

        theirs.remove("alice");

        assertThat(ours.get("alice")).isNull();
    }

    @ParameterizedTest
    @EnumSource(names = "BOUNDED")
    void a_bounded_near_cache_reads_the_writes_of_another_jvm_soon(NearSettings.Mode mode) {
        var ours = cache(mode);
        var theirs = cache(NearSettings.Mode.OFF);
        theirs.put("alice", "old");
        assertThat(ours.get("alice")).isEqualTo("old");

        theirs.put("alice", "new");

        await().atMost(TIMEOUT).until(() -> ours.get("alice").equals("new"));
        assertThat(ours.get("alice")).isEqualTo("new");
    }

    /** Both observe the same watch. */
    @Test
    void a_listener_never_reads_the_value_before_its_event_from_a_bounded_near_cache() {
        var ours = cache(NearSettings.Mode.BOUNDED);
        var theirs = cache(NearSettings.Mode.OFF);
        var read = new CopyOnWriteArrayList<String>();
        var listener = new EventRecorder() {
            @Override
            public void onUpdated(Iterable<CacheEntryEvent<? extends String, ? extends String>> received) {
                received.forEach(event -> read.add(event.getValue() + " " + ours.get(event.getKey())));
            }
        };
        theirs.put("alice", "old");
        ours.registerCacheEntryListener(
                new MutableCacheEntryListenerConfiguration<>(() -> listener, null, false, true));
        await().atMost(TIMEOUT).until(() -> ours.get("alice").equals("old"));

        theirs.put("alice", "new");

        await().atMost(TIMEOUT).until(() -> !read.isEmpty());
        assertThat(read).containsExactly("new new");
    }

    /** A condition applies to the current value, not to the one in memory. */
    @ParameterizedTest
    @EnumSource
    void a_condition_is_checked_against_the_last_write_of_another_jvm(NearSettings.Mode mode) {
        var ours = cache(mode);
        var theirs = cache(NearSettings.Mode.OFF);
        for (var i = 0; i < 50; i++) {
            theirs.put("alice", "a" + i);
            ours.get("alice");
            theirs.put("alice", "b" + i);

            assertThat(ours.replace("alice", "b" + i, "c" + i)).isTrue();
            assertThat(theirs.get("alice")).isEqualTo("c" + i);
        }
    }

    private Cache<String, String> cache(NearSettings.Mode mode) {
        return shared.manager(mode)
                .createCache("users", new MutableConfiguration<String, String>().setTypes(String.class, String.class));
    }
}
