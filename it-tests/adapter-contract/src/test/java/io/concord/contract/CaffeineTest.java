package io.concord.contract;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.concord.caffeine.ConcordCaffeine;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Nested;

/** The contract for Caffeine's interfaces. */
class CaffeineTest {
    @Nested
    class Loading extends ExplicitRefreshContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            LoadingCache<String, Object> cache = ConcordCaffeine.of(manager)
                    .newBuilder(CACHE)
                    .executor(Runnable::run)
                    .build(table::load);
            refreshes.add(key -> cache.refresh(key).join());
            return new Calls(cache::get, cache::put, cache::invalidate);
        }
    }

    @Nested
    class GetAndPut extends DirectPutContract {
        @Override
        DirectPutCache open(CacheManager manager) {
            Cache<String, Object> cache =
                    ConcordCaffeine.of(manager).newBuilder(CACHE).build();
            return new DirectPutCache(
                    table,
                    new Calls(cache::getIfPresent, cache::put, cache::invalidate),
                    keys -> cache.getAllPresent(keys).keySet());
        }
    }
}
