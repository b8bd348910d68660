package io.concord.spring;

import io.concord.embedded.ConcordTest;
import java.util.Objects;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.springframework.cache.Cache;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.jcache.JCacheCacheManager;

/** Runs Spring's contract for caches with Spring's own JCache support, without the adapter. */
@ConcordTest
class JCacheManagerTest extends CacheContract {
    private final EmbeddedManager embedded = new EmbeddedManager();
    private final JCacheCacheManager manager = new JCacheCacheManager(embedded.manager());

    JCacheManagerTest() {
        embedded.manager().createCache(CACHE_NAME, new MutableConfiguration<>());
        embedded.manager().createCache(CACHE_NAME_WITHOUT_NULL, new MutableConfiguration<>());
        manager.afterPropertiesSet();
    }

    @AfterEach
    void close() {
        embedded.close();
    }

    @Override
    protected Cache cache() {
        return Objects.requireNonNull(manager.getCache(CACHE_NAME));
    }

    @Override
    protected Cache cacheWithoutNull() {
        return new JCacheCache(embedded.manager().getCache(CACHE_NAME_WITHOUT_NULL), false);
    }

    @Override
    protected Object nativeCache() {
        return embedded.manager().getCache(CACHE_NAME);
    }
}
