package io.concord.jcache.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.ConcordCachingProvider;
import io.concord.settings.ClientSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.CompleteConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Opens managers on one embedded store, each as if in its own JVM, and collects their warnings. */
@ConcordTest
abstract class OpeningFixture {
    private static final Logger LOG = Logger.getLogger("io.concord");

    final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<CacheManager> managers = new ArrayList<>();
    private final StreamHandler handler = new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord line) {
            if (line.getLevel().getName().equals("WARNING")) {
                warnings.add(line.getMessage());
            }
        }
    };
    EmbeddedConcord store;
    Path folder;

    @BeforeEach
    void start(EmbeddedConcord given, @TempDir Path temporary) {
        store = given;
        folder = temporary;
        LOG.addHandler(handler);
    }

    @AfterEach
    void stop() {
        LOG.removeHandler(handler);
        managers.forEach(CacheManager::close);
    }

    /** @param settings each is {@code key=value}, without {@code concord.client.} */
    static Properties properties(String... settings) {
        var properties = new Properties();
        for (var setting : settings) {
            properties.setProperty("concord.client." + setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return properties;
    }

    CacheManager manager(String... settings) {
        return manager(ClientSettings.DEFAULT_URI, settings);
    }

    CacheManager manager(URI uri, String... settings) {
        var manager = new ConcordCachingProvider().getCacheManager(uri, null, properties(settings));
        managers.add(manager);
        return manager;
    }

    static String xml(String contents) {
        return "<config xmlns='http://www.ehcache.org/v3' xmlns:j='http://www.ehcache.org/v3/jsr107'>\n" + contents
                + "\n</config>";
    }

    URI file(String contents) {
        return saved(xml(contents).getBytes(StandardCharsets.UTF_8));
    }

    URI saved(byte[] bytes) {
        try {
            return Files.write(Files.createTempFile(folder, "shop, caches", ".cfg"), bytes)
                    .toUri();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked")
    static CompleteConfiguration<?, ?> configuration(Cache<?, ?> cache) {
        return cache.getConfiguration(CompleteConfiguration.class);
    }

    void assertExpiresAfterAnHour(Cache<Object, Object> cache) {
        cache.put("tea", "3");
        store.advance(Duration.ofMinutes(50));
        assertThat(cache.containsKey("tea")).isTrue();
        store.advance(Duration.ofMinutes(11));
        assertThat(cache.get("tea")).isNull();
    }

    /** Puts 20 values of 1,000 characters, and checks how many stay. The leader makes room in a shared cache only after the put. */
    static void assertKeepsOfTwenty(Cache<Object, Object> cache, int min, int max) {
        var keys = IntStream.range(0, 20).boxed().collect(Collectors.toSet());
        keys.forEach(key -> cache.put(key, "x".repeat(1_000)));
        await().untilAsserted(() ->
                assertThat(cache.getAll(keys).keySet()).as(cache.getName()).hasSizeBetween(min, max));
    }
}
