package io.concord.spring.cloud;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;

/**
 * Keeps Concord's instances out of the cache of Spring Cloud LoadBalancer, which would call a removed instance for 35 more seconds.
 * The client has them in memory anyway. Lists from other discovery clients are cached as before.
 *
 * <p>Evicting a list after a change is not enough: a request that has just read the old list would store it again.
 */
final class LoadBalancerCacheBypass implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof LoadBalancerCacheManager caches ? new Caches(caches) : bean;
    }

    private record Caches(LoadBalancerCacheManager caches) implements LoadBalancerCacheManager {
        @Override
        public @Nullable Cache getCache(String name) {
            var cache = caches.getCache(name);
            return cache == null ? null : new OfOthers(cache);
        }

        @Override
        public Collection<String> getCacheNames() {
            return caches.getCacheNames();
        }
    }

    private record OfOthers(Cache cache) implements Cache {
        @Override
        public void put(Object key, @Nullable Object value) {
            if (!(value instanceof List<?> list && list.stream().anyMatch(ConcordRegistration.class::isInstance))) {
                cache.put(key, value);
            }
        }

        @Override
        public String getName() {
            return cache.getName();
        }

        @Override
        public Object getNativeCache() {
            return cache.getNativeCache();
        }

        @Override
        public @Nullable ValueWrapper get(Object key) {
            return cache.get(key);
        }

        @Override
        public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
            return cache.get(key, type);
        }

        @Override
        public <T> @Nullable T get(Object key, Callable<T> loader) {
            return cache.get(key, loader);
        }

        @Override
        public void evict(Object key) {
            cache.evict(key);
        }

        @Override
        public void clear() {
            cache.clear();
        }
    }
}
