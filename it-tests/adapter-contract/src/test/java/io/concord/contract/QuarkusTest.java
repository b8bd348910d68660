package io.concord.contract;

import javax.cache.CacheManager;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contract for the cache interfaces of Quarkus. QuarkusContract tests the annotations in a real application. */
class QuarkusTest {
    @Nested
    class Loading extends RefreshContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            return Binding.QUARKUS.open(manager, table);
        }
    }

    @Nested
    @Tag("wide")
    class GetAndPut extends DirectPutContract {
        @Override
        DirectPutCache open(CacheManager manager) {
            return new DirectPutCache(table, new Calls(Binding.quarkus(manager, (cache, key) -> {
                var found = cache.getIfPresent(key);
                return found == null ? null : found.join();
            })));
        }
    }
}
