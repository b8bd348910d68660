package io.concord.contract;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.concord.caffeine.ConcordCaffeine;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contract for Guava's interfaces. */
@Tag("wide")
class GuavaTest {
    @Nested
    class Loading extends ExplicitRefreshContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            LoadingCache<String, Object> cache =
                    ConcordCaffeine.of(manager).newGuavaBuilder(CACHE).build(CacheLoader.from(table::load));
            refreshes.add(cache::refresh);
            return new Calls(cache::getUnchecked, cache::put, cache::invalidate);
        }
    }

    @Nested
    class GetAndPut extends DirectPutContract {
        @Override
        DirectPutCache open(CacheManager manager) {
            Cache<String, Object> cache =
                    ConcordCaffeine.of(manager).newGuavaBuilder(CACHE).build();
            return new DirectPutCache(
                    table,
                    new Calls(cache::getIfPresent, cache::put, cache::invalidate),
                    keys -> cache.getAllPresent(keys).keySet());
        }
    }
}
