package io.concord.it.released;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.cluster.Exceptions;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.ConcordCachingProvider;
import io.concord.settings.ClientSettings;
import io.concord.spring.CacheSettings;
import io.concord.spring.ConcordCacheManager;
import io.concord.transport.HttpStoreConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;

/**
 * Checks that the caches of today find and read entries that a release has stored. These are objects of applications; golden
 * files in concord-client cover simple types.
 */
@ConcordTest
class CacheEntriesTest {
    private static final Path ENTRIES = Path.of("src/test/resources/released/cache-entries.txt");

    private final EmbeddedConcord server;
    private final ConcordCachingProvider provider = new ConcordCachingProvider();
    private final CacheManager manager;

    CacheEntriesTest(EmbeddedConcord server) {
        this.server = server;
        var properties = new Properties();
        properties.setProperty("concord.client.serial-filter", "io.concord.it.released.*");
        manager = provider.getCacheManager(
                URI.create(server.address()), getClass().getClassLoader(), properties);
    }

    @BeforeEach
    void store_the_entries_of_the_release() throws IOException {
        try (var store = connection()) {
            for (var line : released()) {
                var parts = line.split(" ", -1);
                var namespace = new Namespace(parts[0]);
                store.write(new DataOperation.CreateNamespace(namespace, Optional.empty(), false))
                        .toCompletableFuture()
                        .join();
                store.write(new DataOperation.Put(
                                new EntryName(namespace, new Key(parts[1])),
                                Value.of(HexFormat.of().parseHex(parts[3]), parts[2]),
                                Precondition.none(),
                                Expiry.never(),
                                false))
                        .toCompletableFuture()
                        .join();
            }
        }
    }

    private HttpStoreConnection connection() {
        return HttpStoreConnection.open(
                ClientSettings.read(
                        URI.create(server.address()),
                        new Properties(),
                        getClass().getClassLoader()),
                Exceptions::of);
    }

    private static List<String> released() throws IOException {
        var lines = Files.readAllLines(ENTRIES);
        return lines.subList(1, lines.size());
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    @Test
    void a_cache_reads_the_entries_of_the_release() {
        var cache = manager.createCache("books", new MutableConfiguration<Object, Object>());

        assertThat(cache).hasSameSizeAs(Books.entries().entrySet());
        Books.entries()
                .forEach(
                        (key, value) -> assertThat(cache.get(key)).as("%s", key).isEqualTo(value));
    }

    @Test
    void a_spring_cache_reads_the_entries_of_the_release() {
        var cache = springCache();

        Books.springEntries()
                .forEach((key, value) -> assertThat(cache.get(key))
                        .as("%s", key)
                        .isNotNull()
                        .extracting(Cache.ValueWrapper::get)
                        .isEqualTo(value));
    }

    private Cache springCache() {
        var caches = ConcordCacheManager.builder(manager)
                .withCache("shop", CacheSettings.DEFAULTS.withKeyPrefix("web"))
                .build();
        return requireNonNull(caches.getCache("shop"));
    }

    /** The release can therefore read them, for example during the upgrade of an application. */
    @Test
    void the_caches_of_today_store_the_same_bytes_as_the_release() throws IOException {
        var books = manager.createCache("books", new MutableConfiguration<Object, Object>());
        var shop = springCache();
        books.clear();
        shop.clear();

        Books.entries().forEach(books::put);
        Books.springEntries().forEach(shop::put);

        try (var store = connection()) {
            for (var line : released()) {
                var parts = line.split(" ", -1);
                var name = new EntryName(new Namespace(parts[0]), new Key(parts[1]));
                var reply = store.read(new BatchOperation.Get(name, false))
                        .toCompletableFuture()
                        .join();
                var value = ((DataOutcome.Found) reply.outcome())
                        .entry()
                        .orElseThrow()
                        .value();
                assertThat(value.contentType() + " " + HexFormat.of().formatHex(value.toByteArray()))
                        .as("%s", name)
                        .isEqualTo(parts[2] + " " + parts[3]);
            }
        }
    }
}
