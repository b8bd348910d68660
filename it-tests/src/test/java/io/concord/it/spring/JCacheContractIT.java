package io.concord.it.spring;

import io.concord.it.Host;
import io.concord.it.OnEmbeddedHost;
import io.concord.spring.CacheContract;
import java.util.Objects;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.springframework.cache.Cache;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.jcache.JCacheCacheManager;

/** Runs the contract tests on the embedded server for Spring's own JCache cache manager, without the adapter. */
@OnEmbeddedHost
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JCacheContractIT extends CacheContract {
    private final CacheManager jcache;
    private final JCacheCacheManager manager;

    JCacheContractIT(Host host) {
        var connection = Connection.to(host);
        jcache = Caching.getCachingProvider()
                .getCacheManager(connection.uri(), getClass().getClassLoader(), connection.properties());
        jcache.createCache(CACHE_NAME, new MutableConfiguration<>());
        jcache.createCache(CACHE_NAME_WITHOUT_NULL, new MutableConfiguration<>());
        manager = new JCacheCacheManager(jcache);
        manager.afterPropertiesSet();
    }

    @AfterAll
    void close() {
        jcache.close();
    }

    @Override
    protected Cache cache() {
        return Objects.requireNonNull(manager.getCache(CACHE_NAME));
    }

    @Override
    protected Cache cacheWithoutNull() {
        return new JCacheCache(jcache.getCache(CACHE_NAME_WITHOUT_NULL), false);
    }

    @Override
    protected Object nativeCache() {
        return jcache.getCache(CACHE_NAME);
    }
}
