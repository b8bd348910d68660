package io.concord.contract;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.se.SeContainer;
import javax.cache.CacheManager;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;

/** The contract for the annotations of JSR-107 on Weld. */
class CdiTest extends RefreshContract {
    @ApplicationScoped
    @CacheDefaults(cacheName = CACHE)
    static class Prices {
        @CacheResult
        Object read(@CacheKey String key, Table table) {
            return table.load(key);
        }

        @CachePut
        void put(String key, @CacheValue Object value) {}

        @CacheRemove
        void evict(String key) {}
    }

    SeContainer container(CacheManager manager) {
        return Containers.start(manager, Prices.class);
    }

    @Override
    CacheUnderTest open(CacheManager manager) {
        var container = container(manager);
        var prices = container.select(Prices.class).get();
        return new Calls(key -> prices.read(key, table), prices::put, prices::evict, container::close);
    }
}
