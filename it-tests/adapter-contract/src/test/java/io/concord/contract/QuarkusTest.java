package io.concord.contract;

import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.ConcordCaches;
import io.concord.quarkus.runtime.QuarkusCache;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import javax.cache.CacheManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The contract for the cache interfaces of Quarkus. QuarkusContract tests the annotations in a real application. */
class QuarkusTest {
    private static Calls calls(CacheManager manager, BiFunction<QuarkusCache, String, @Nullable Object> read) {
        var cache = new QuarkusCache(
                manager.unwrap(ConcordCaches.class), AdapterContract.CACHE, Map.of(), new CallContext() {});
        return new Calls(
                key -> read.apply(cache, key),
                (key, value) -> cache.put(key, CompletableFuture.completedFuture(value)),
                key -> cache.invalidate(key).await().indefinitely());
    }

    @Nested
    class Loading extends RefreshContract {
        @Override
        CacheUnderTest open(CacheManager manager) {
            return calls(
                    manager, (cache, key) -> cache.get(key, table::load).await().indefinitely());
        }
    }

    @Nested
    @Tag("wide")
    class GetAndPut extends DirectPutContract {
        @Override
        DirectPutCache open(CacheManager manager) {
            return new DirectPutCache(table, calls(manager, (cache, key) -> {
                var found = cache.getIfPresent(key);
                return found == null ? null : found.join();
            }));
        }
    }
}
