package io.concord.contract.shared;

import java.util.Map;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import org.jspecify.annotations.Nullable;

/** The contract for JCache with read-through. */
class SharedJCacheTest extends SharedContract {
    private record Loader(Source source) implements CacheLoader<Object, Object> {
        @Override
        public @Nullable Object load(Object key) {
            return source.load();
        }

        @Override
        public Map<Object, Object> loadAll(Iterable<?> keys) {
            throw new UnsupportedOperationException("the contract reads single keys");
        }
    }

    @Override
    Instance open(CacheManager manager) {
        var loader = new Loader(source);
        var cache = manager.createCache(
                CACHE,
                new MutableConfiguration<Object, Object>().setReadThrough(true).setCacheLoaderFactory(() -> loader));
        return new Instance(cache::get, cache::put, cache::remove);
    }
}
