package io.concord.jcache.foreign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.ConcordCaches;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.configuration.OptionalFeature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeclaredCachesTest extends OpeningFixture {
    @Test
    void only_listed_names_and_patterns_are_found() {
        var manager = manager("cache-names=buckets, queries.*", "values=local");

        assertThat(manager.getCacheNames()).containsExactly("buckets");
        assertThat(manager.getCache("prices")).isNull();
        assertThat(manager.getCache("prices", String.class, String.class)).isNull();
        assertThat(configuration(manager.getCache("queries.books")).isStoreByValue())
                .isTrue();
        assertThat(manager.getCacheNames()).containsExactlyInAnyOrder("buckets", "queries.books");
    }

    @ParameterizedTest
    @ValueSource(strings = {"values=local", "values=shared"})
    void an_instance_that_has_never_read_a_cache_clears_it(String values) {
        String[] settings = {"cache-names=*", "caches.*.store-by-value=false", values};
        var books = manager(settings).getCache("books", String.class, String.class);
        books.put("newest", "Dune");
        assertThat(books.get("newest")).isEqualTo("Dune");

        manager(settings).getCache("books").clear();

        assertThat(books.get("newest")).isNull();
    }

    @Test
    void the_first_caller_chooses_the_types_or_leaves_them_open() {
        var typed = manager("cache-names=prices");
        var untyped = manager("cache-names=prices");

        typed.getCache("prices", String.class, Long.class).put("tea", 3L);
        untyped.enableStatistics("prices", true);

        assertThatThrownBy(() -> typed.getCache("prices", Long.class, Long.class))
                .isInstanceOf(ClassCastException.class);
        assertThat(untyped.getCache("prices", String.class, Long.class).get("tea"))
                .isEqualTo(3L);
        assertThat(configuration(untyped.getCache("prices")).isStatisticsEnabled())
                .isTrue();
    }

    @Test
    void a_closed_cache_opens_again_but_a_destroyed_cache_of_the_file_is_gone() {
        var manager = manager(file("<cache alias='prices'/>"), "cache-names=buckets");
        for (var name : manager.getCacheNames()) {
            manager.getCache(name).put("tea", 3);
            manager.getCache(name).close();
            assertThat(manager.getCache(name).get("tea")).isEqualTo(3);
            manager.destroyCache(name);
        }

        assertThat(manager.getCacheNames()).containsExactly("buckets");
        assertThat(manager.getCache("prices")).isNull();
        assertThat(manager.getCache("buckets").get("tea")).isNull();
        manager.close();
        assertThatThrownBy(() -> manager.getCache("buckets")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void a_declared_cache_can_be_created_until_it_is_open() {
        var manager = manager(
                file("<cache alias='prices'><expiry><ttl>3600</ttl></expiry></cache>"),
                "cache-names=buckets",
                "values=local");
        manager.getCache("buckets");

        var prices = manager.createCache("prices", new MutableConfiguration<>());

        assertExpiresAfterAnHour(prices);
        assertThat(configuration(prices).isStoreByValue()).isTrue();
        assertThatThrownBy(() -> manager.createCache("buckets", new MutableConfiguration<>()))
                .hasMessageContaining("already");
    }

    @Test
    void racing_threads_and_a_configurer_open_a_cache_once() throws Exception {
        var manager = manager("cache-names=prices");
        var configured = new CopyOnWriteArrayList<Object>();
        manager.unwrap(ConcordCaches.class).configureCaches(cache -> configured.add(manager.getCache("prices")));
        var start = new CyclicBarrier(8);
        Callable<Object> opening = () -> {
            start.await();
            return manager.getCache("prices");
        };
        var threads = Executors.newCachedThreadPool();

        var found = threads.invokeAll(Collections.nCopies(start.getParties(), opening));
        threads.shutdown();

        assertThat(configured).hasSize(1);
        for (var cache : found) {
            assertThat(cache.get()).isSameAs(manager.getCache("prices"));
        }
    }

    @Test
    void references_are_supported_only_if_all_open_managers_are_local() {
        var provider = manager("values=local").getCachingProvider();
        assertThat(provider.isSupported(OptionalFeature.STORE_BY_REFERENCE)).isTrue();

        provider.getCacheManager(file(""), null, properties("caches.prices.values=local"));

        assertThat(provider.isSupported(OptionalFeature.STORE_BY_REFERENCE)).isFalse();
        provider.close();
    }

    @ParameterizedTest
    @CsvSource({"local,true", "shared,false", "misspelt,false"})
    void without_a_manager_the_default_settings_decide_on_references(String values, boolean supported)
            throws IOException {
        Files.writeString(folder.resolve("concord.properties"), "concord.unknown=1\nconcord.client.values=" + values);
        try (var loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
            var provider = new ConcordCachingProvider() {
                @Override
                public ClassLoader getDefaultClassLoader() {
                    return loader;
                }
            };

            assertThat(provider.isSupported(OptionalFeature.STORE_BY_REFERENCE)).isEqualTo(supported);
        }
    }
}
