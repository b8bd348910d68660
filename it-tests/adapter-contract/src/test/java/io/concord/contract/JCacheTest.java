package io.concord.contract;

import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Nested;

/** The contract for a cache of JCache that is stored by reference. */
class JCacheTest {
    @Nested
    class ReadThrough extends LoaderContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            return Binding.JCACHE_BY_REFERENCE.open(manager, table);
        }
    }

    @Nested
    class GetAndPut extends DirectPutContract {
        @Override
        DirectPutCache open(CacheManager manager) {
            Cache<String, Object> cache =
                    manager.createCache(CACHE, new MutableConfiguration<String, Object>().setStoreByValue(false));
            return new DirectPutCache(
                    table,
                    new Calls(cache::get, cache::put, cache::remove),
                    keys -> cache.getAll(keys).keySet());
        }
    }
}
