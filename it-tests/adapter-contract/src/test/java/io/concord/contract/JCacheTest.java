package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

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

        /** Limits bytes instead of time, because the bytes do not depend on the machine's load. */
        @Test
        void a_miss_and_its_put_allocate_little() {
            var cache = start("put-after-miss=load");
            var keys = IntStream.range(0, 4_000)
                    .mapToObj(number -> "tea-" + number)
                    .toList();
            var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            Consumer<String> load = key -> {
                if (cache.get(key) == null) {
                    cache.put(key, "green");
                }
            };
            keys.subList(0, 2_000).forEach(load);
            long before = threads.getCurrentThreadAllocatedBytes();

            keys.subList(2_000, 4_000).forEach(load);

            assertThat((threads.getCurrentThreadAllocatedBytes() - before) / 2_000)
                    .isLessThan(2_200);
        }
    }
}
