package io.concord.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;

/**
 * Replaces Spring's {@link TransactionAwareCacheManagerProxy}. The decorators of that proxy hold keys and values that the application can
 * change until the commit. Other caches than Concord's keep those decorators. Not final, so that Spring can advise it.
 */
class CommittingProxy extends TransactionAwareCacheManagerProxy {
    static final String REPLACED = "org.springframework.cache.transaction.TransactionAwareCacheManagerProxy";

    private final TransactionAwareCacheManagerProxy given;

    CommittingProxy(TransactionAwareCacheManagerProxy given) {
        super(given);
        this.given = given;
    }

    static Object of(Object bean) {
        return new CommittingProxy((TransactionAwareCacheManagerProxy) bean);
    }

    @Override
    public void setTargetCacheManager(CacheManager target) {
        given.setTargetCacheManager(target);
    }

    @Override
    public @Nullable Cache getCache(String name) {
        var cache = given.getCache(name);
        return cache instanceof TransactionAwareCacheDecorator decorator
                        && decorator.getTargetCache() instanceof ConcordSpringCache target
                ? new CommittedWrites(target, target, true)
                : cache;
    }
}
