package io.concord.caffeine;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import io.concord.embedded.EmbeddedConcord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Instances of one application that share a store. */
final class Instances implements AutoCloseable {
    private static final AtomicInteger NAMES = new AtomicInteger();

    final EmbeddedConcord store = EmbeddedConcord.start();
    final ExecutorService pool = Executors.newCachedThreadPool();
    private final List<ConcordCaffeine> all = new ArrayList<>();
    final ConcordCaffeine first = add(Map.of());
    final ConcordCaffeine second = add(Map.of());

    /** @param settings without the prefix of the client */
    ConcordCaffeine add(Map<String, String> settings) {
        var properties = new Properties();
        properties.put("concord.client.endpoints", store.address());
        settings.forEach((key, value) -> properties.put("concord.client." + key, value));
        all.add(ConcordCaffeine.create(properties));
        return all.get(all.size() - 1);
    }

    static String newName() {
        return "users-" + NAMES.incrementAndGet();
    }

    /** Waits for the subscription of a new cache, so that it does not overlap the test.  */
    static void subscribe(Map<Integer, ?> view) {
        assertThat(view.containsKey(-1)).isFalse();
    }

    static <C extends Cache<Integer, ?>> C subscribed(C cache) {
        subscribe(cache.asMap());
        return cache;
    }

    @Override
    public void close() {
        pool.shutdownNow();
        all.forEach(ConcordCaffeine::close);
        store.close();
    }
}
