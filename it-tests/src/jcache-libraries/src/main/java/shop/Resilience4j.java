package shop;

import io.github.resilience4j.cache.Cache;
import java.util.function.Function;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;

/** Decorates the query with a cache that has the default configuration. */
final class Resilience4j implements Library {
    private final javax.cache.Cache<String, Database.Row> cache =
            Caching.getCachingProvider().getCacheManager().createCache("roles", new MutableConfiguration<>());
    private final Function<String, Database.Row> query =
            Cache.decorateSupplier(Cache.of(cache), () -> new Database.Row(Database.load()));

    @Override
    public String read() {
        return query.apply("alice").text();
    }

    @Override
    public void evict() {
        cache.remove("alice");
    }
}
