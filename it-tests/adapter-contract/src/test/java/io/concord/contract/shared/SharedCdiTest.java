package io.concord.contract.shared;

import io.concord.contract.Containers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import java.util.concurrent.TimeUnit;
import javax.cache.CacheManager;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;
import org.jspecify.annotations.Nullable;

/** The contract for the annotations of JSR-107 on Weld. */
class SharedCdiTest extends MethodContract {
    @ApplicationScoped
    @CacheDefaults(cacheName = CACHE)
    static class Carts {
        @CacheResult
        @Nullable Object read(@CacheKey Object key, Source source) {
            return source.load();
        }

        @CacheResult
        @Nullable Object readUnit(@CacheKey TimeUnit key, Source source) {
            return source.load();
        }

        @CachePut
        void put(Object key, @CacheValue Object value) {}

        @CacheRemove
        void evict(Object key) {}
    }

    SeContainer container(CacheManager manager) {
        return Containers.start(manager, Carts.class);
    }

    @Override
    Instance open(CacheManager manager) {
        var container = container(manager);
        open.push(container);
        var carts = container.select(Carts.class).get();
        return new Instance(key -> carts.read(key, source), carts::put, carts::evict);
    }
}
