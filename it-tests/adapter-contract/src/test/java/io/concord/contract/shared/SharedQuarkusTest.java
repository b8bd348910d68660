package io.concord.contract.shared;

import io.concord.cache.adapter.EngineManager;
import io.concord.client.Instance;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.ConcordCaches;
import io.concord.quarkus.runtime.QuarkusCache;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.cache.CacheManager;

/** The contract for the cache interfaces of Quarkus. */
class SharedQuarkusTest extends MethodContract {
    @Override
    Instance open(CacheManager manager) {
        EngineManager.of(manager).declareTypes(() -> List.of(TimeUnit.class));
        var cache = new QuarkusCache(manager.unwrap(ConcordCaches.class), CACHE, Map.of(), new CallContext() {});
        return new Instance(
                key -> cache.get(key, same -> source.load()).await().indefinitely(),
                (key, value) -> cache.put(key, CompletableFuture.completedFuture(value)),
                key -> cache.invalidate(key).await().indefinitely());
    }
}
