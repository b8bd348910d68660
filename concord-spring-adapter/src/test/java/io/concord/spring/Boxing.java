package io.concord.spring;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.Cache.ValueWrapper;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/** A manager whose caches store each value in another form, as one that encrypts does. */
record Boxing(CacheManager target) implements CacheManager {
    @Override
    public Cache getCache(String name) {
        var cache = Objects.requireNonNull(target.getCache(name));
        return new TransactionAwareCacheDecorator(cache) {
            @Override
            public @Nullable ValueWrapper get(Object key) {
                return unboxed(cache.get(key));
            }

            @Override
            public @Nullable CompletableFuture<?> retrieve(Object key) {
                var read = cache.retrieve(key);
                return read == null ? null : read.thenApply(Boxing::unboxed);
            }

            @Override
            public void put(Object key, @Nullable Object value) {
                cache.put(key, Collections.singletonList(value));
            }
        };
    }

    private static Cache.@Nullable ValueWrapper unboxed(@Nullable Object found) {
        return found instanceof Cache.ValueWrapper hit && hit.get() instanceof List<?> box
                ? new SimpleValueWrapper(box.get(0))
                : null;
    }

    @Override
    public Collection<String> getCacheNames() {
        return target.getCacheNames();
    }
}
