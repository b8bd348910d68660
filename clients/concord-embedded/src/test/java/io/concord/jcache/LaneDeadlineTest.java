package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.UnavailableException;
import io.concord.jcache.foreign.EhcacheFile;
import io.concord.settings.CacheOptions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.Cache;
import javax.cache.configuration.FactoryBuilder;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The wait for earlier changes of the same key counts towards the timeout of an operation. */
@Timeout(60)
@ConcordTest
class LaneDeadlineTest {
    private final SharedStore shared;
    private final WatchedConnection connection;
    private final Journal journal = new Journal();

    LaneDeadlineTest(EmbeddedConcord store) {
        shared = new SharedStore(store);
        connection = new WatchedConnection(shared.connect());
    }

    @AfterEach
    void close() {
        shared.close();
    }

    @Test
    void a_change_that_waits_too_long_for_its_turn_is_unavailable_and_not_written_through() {
        var cache = cache(Duration.ofMillis(300));
        cache.put("alice", "0");
        var answers = connection.holdAnswers();
        var first = cache.putAsync("alice", "1").toCompletableFuture();

        assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(() -> cache.put("alice", "2"))
                .withMessageContaining("the timeout of 300 ms has expired");
        assertThatExceptionOfType(UnavailableException.class)
                .isThrownBy(() -> cache.invoke("alice", (entry, arguments) -> {
                    entry.setValue("3");
                    return "";
                }));
        answers.complete(null);
        first.join();
        cache.put("alice", "4");

        assertThat(journal.heard).containsExactly("alice=0", "alice=1", "alice=4");
        assertThat(cache.get("alice")).isEqualTo("4");
    }

    @Test
    void an_operation_has_only_the_time_that_is_left_after_its_wait() {
        var timeout = Duration.ofSeconds(30);
        var cache = cache(timeout);
        cache.put("alice", "0");
        var answers = connection.holdAnswers();
        var first = cache.putAsync("alice", "1").toCompletableFuture();
        var second = cache.putAsync("alice", "2").toCompletableFuture();
        answers.complete(null);
        CompletableFuture.allOf(first, second).join();

        assertThat(connection.left()).hasSize(3).startsWith(timeout, timeout);
        assertThat(connection.left().get(2)).isLessThan(timeout);
    }

    @Test
    void the_requests_of_an_update_share_a_deadline_that_excludes_the_processors_time() {
        var timeout = Duration.ofSeconds(2);
        var cache = cache(timeout);
        cache.put("alice", "0");
        connection.left().clear();

        cache.invoke("alice", (entry, arguments) -> {
            long since = System.nanoTime();
            while (System.nanoTime() - since < timeout.toNanos()) {
                Thread.onSpinWait();
            }
            entry.setValue("1");
            return "";
        });

        assertThat(connection.left()).hasSize(2).first().isEqualTo(timeout);
        assertThat(connection.left().get(1)).isPositive().isLessThan(timeout);
    }

    @SuppressWarnings("unchecked")
    private ConcordCache<String, String> cache(Duration timeout) {
        var known = SharedStore.environment(connection);
        return shared.manager(new ManagerEnvironment(
                        connection,
                        timeout,
                        false,
                        known.codecs(),
                        known.near(),
                        CacheOptions.STANDARD,
                        EhcacheFile.NONE,
                        List.of()))
                .createCache(
                        "written",
                        new MutableConfiguration<String, String>()
                                .setTypes(String.class, String.class)
                                .setWriteThrough(true)
                                .setCacheWriterFactory(new FactoryBuilder.SingletonFactory<>(journal)))
                .unwrap(ConcordCache.class);
    }

    /** Records what is written through. */
    private static final class Journal implements CacheWriter<String, String> {
        private final List<String> heard = new CopyOnWriteArrayList<>();

        @Override
        public void write(Cache.Entry<? extends String, ? extends String> entry) {
            heard.add(entry.getKey() + "=" + entry.getValue());
        }

        @Override
        public void writeAll(Collection<Cache.Entry<? extends String, ? extends String>> entries) {
            entries.forEach(this::write);
            entries.clear();
        }

        @Override
        public void delete(Object key) {
            heard.add(key + " gone");
        }

        @Override
        public void deleteAll(Collection<?> keys) {
            keys.forEach(this::delete);
            keys.clear();
        }
    }
}
