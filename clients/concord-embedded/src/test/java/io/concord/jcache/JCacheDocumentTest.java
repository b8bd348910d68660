package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.ConcordCaches;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.spi.CachingProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the code in docs/shared/shared-jcache.md works. */
@ConcordTest
class JCacheDocumentTest {
    private static final Pattern CODE = Pattern.compile("```java\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern SETTINGS = Pattern.compile("```properties\\n(.*?)```", Pattern.DOTALL);
    private static final Path PAGE = Path.of("../../docs/shared/shared-jcache.md");

    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /**
     * Registers the provider. JCache looks for providers only once for each class loader, so this test has a
     * class loader of its own. That loader also has the first settings of the page.
     */
    @BeforeEach
    void register() throws IOException {
        var block = SETTINGS.matcher(Files.readString(PAGE));
        assertThat(block.find()).isTrue();
        var ofAllTests = Files.readString(Path.of("src/test/resources/concord.properties"));
        var settings = (ofAllTests + block.group(1)).getBytes(StandardCharsets.UTF_8);
        var withSettings = new ClassLoader(loader) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return name.equals("concord.properties")
                        ? new ByteArrayInputStream(settings)
                        : super.getResourceAsStream(name);
            }
        };
        System.setProperty(Caching.JAVAX_CACHE_CACHING_PROVIDER, ConcordCachingProvider.class.getName());
        Thread.currentThread().setContextClassLoader(withSettings);
    }

    @AfterEach
    void close() {
        Caching.getCachingProvider().close();
        System.clearProperty(Caching.JAVAX_CACHE_CACHING_PROVIDER);
        Thread.currentThread().setContextClassLoader(loader);
    }

    @Test
    void the_examples_do_what_the_page_says() {
        CacheManager manager = Caching.getCachingProvider().getCacheManager();
        Cache<String, Integer> visits = manager.createCache(
                "visits", new MutableConfiguration<String, Integer>().setTypes(String.class, Integer.class));
        visits.put("alice", 1);
        visits.invoke("alice", (entry, arguments) -> {
            entry.setValue(entry.getValue() + 1);
            return entry.getValue();
        });

        assertThat(visits.get("alice")).isEqualTo(2);
        ConcordCache<?, ?> unwrapped = visits.unwrap(ConcordCache.class);
        assertThat(unwrapped.effectiveSettings().toString()).contains("near-cache=coherent");

        var products = manager.createCache("products", new MutableConfiguration<Integer, String>());
        tag(manager, products, "lamp");
        assertThat(products.containsKey(7)).isFalse();
    }

    @SuppressWarnings("unchecked")
    private static void tag(CacheManager manager, Cache<Integer, String> cache, String product) {
        cache.unwrap(ConcordCache.class).putTagged(7, product, Set.of("shop", "product:7"));
        manager.unwrap(ConcordCaches.class).evictTag("product:7");
    }

    static CacheManager elsewhere(CachingProvider provider, ClassLoader loader, Properties properties) {
        return provider.getCacheManager(URI.create("concord://h1:9443,h2:9443/"), loader, properties);
    }

    @Test
    void the_page_shows_these_examples() throws IOException {
        var source =
                withoutSpaces(Files.readString(Path.of("src/test/java/io/concord/jcache/JCacheDocumentTest.java")));
        var page = Files.readString(PAGE);
        var shown = CODE.matcher(page)
                .results()
                .map(block -> withoutSpaces(block.group(1)))
                .toList();

        assertThat(shown).isNotEmpty().allSatisfy(block -> assertThat(source).contains(block));
    }

    /** The manual breaks lines at other places. */
    private static String withoutSpaces(String code) {
        return code.replaceAll("\\s", "");
    }
}
