package io.concord.contract;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import org.junit.jupiter.api.Nested;

/** The contract for a cache of JCache that is stored by reference. */
class JCacheTest {
    private static MutableConfiguration<String, Object> byReference() {
        return new MutableConfiguration<String, Object>().setStoreByValue(false);
    }

    private record Loader(Table table) implements CacheLoader<String, Object> {
        @Override
        public Object load(String key) {
            return table.load(key);
        }

        @Override
        public Map<String, Object> loadAll(Iterable<? extends String> keys) {
            return StreamSupport.stream(keys.spliterator(), false).collect(Collectors.toMap(key -> key, this::load));
        }
    }

    @Nested
    class ReadThrough extends LoaderContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            var loader = new Loader(table);
            Cache<String, Object> cache = manager.createCache(
                    CACHE, byReference().setReadThrough(true).setCacheLoaderFactory(() -> loader));
            return new Calls(cache::get, cache::put, cache::remove);
        }
    }

    @Nested
    class GetAndPut extends DirectPutContract {
        @Override
        DirectPutCache open(CacheManager manager) {
            Cache<String, Object> cache = manager.createCache(CACHE, byReference());
            return new DirectPutCache(
                    table,
                    new Calls(cache::get, cache::put, cache::remove),
                    keys -> cache.getAll(keys).keySet());
        }
    }
}
