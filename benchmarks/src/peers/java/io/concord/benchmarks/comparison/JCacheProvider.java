package io.concord.benchmarks.comparison;

import com.github.benmanes.caffeine.jcache.configuration.CaffeineConfiguration;
import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import com.hazelcast.client.cache.impl.HazelcastClientCachingProvider;
import io.concord.jcache.ConcordCachingProvider;
import java.util.OptionalLong;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import org.ehcache.config.builders.ResourcePoolsBuilder;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.redisson.Redisson;
import org.redisson.config.Config;
import org.redisson.jcache.JCachingProvider;
import org.redisson.jcache.configuration.RedissonConfiguration;

/** The provider of JCache in one instance of an application. */
interface JCacheProvider {
    /** The default limit of Concord's local values. */
    int ENTRIES_MAX = 10_000;

    /** Opens a cache. It is stored by reference if the provider keeps its values in the instance. */
    Cache<Long, Object> open(String name, MutableConfiguration<Long, Object> configuration);

    /** Only the caches of {@link JCacheCatalogue} are local. */
    static JCacheProvider concord(Servers.Secured concord) {
        var properties = concord.properties("off");
        properties.setProperty("concord.client.caches.products*.values", "local");
        properties.setProperty("concord.client.caches.products*.store-by-value", "false");
        properties.setProperty("concord.client.caches.products*.put-after-miss", "load");
        // Otherwise a failed call would count as a fast one.
        properties.setProperty("concord.client.on-unavailable", "fail");
        return new ConcordCachingProvider().getCacheManager(concord.uri(), null, properties)::createCache;
    }

    static JCacheProvider concordWithoutPreset(Servers.Secured concord) {
        return new ConcordCachingProvider().getCacheManager(concord.uri(), null, concord.properties())::createCache;
    }

    static JCacheProvider redisson(Cluster redis) {
        var settings = new Config();
        settings.useSingleServer().setAddress(redis.addresses("redis://"));
        var client = Redisson.create(settings);
        // Redisson keeps one manager for each class loader.
        var manager =
                new JCachingProvider().getCacheManager(null, new ClassLoader(Catalogue.class.getClassLoader()) {});
        return (name, configuration) ->
                manager.createCache(name, RedissonConfiguration.fromInstance(client, configuration));
    }

    static JCacheProvider ehcache() {
        var manager = new EhcacheCachingProvider().getCacheManager();
        return (name, configuration) -> {
            var cache = manager.createCache(name, configuration.setStoreByValue(false));
            cache.unwrap(org.ehcache.Cache.class)
                    .getRuntimeConfiguration()
                    .updateResourcePools(ResourcePoolsBuilder.heap(ENTRIES_MAX).build());
            return cache;
        };
    }

    static JCacheProvider caffeine() {
        var manager = new CaffeineCachingProvider().getCacheManager();
        return (name, configuration) -> manager.createCache(
                name,
                new CaffeineConfiguration<>(configuration.setStoreByValue(false))
                        .setMaximumSize(OptionalLong.of(ENTRIES_MAX)));
    }

    static JCacheProvider hazelcast(Cluster cluster) {
        var manager =
                new HazelcastClientCachingProvider(CacheManagers.hazelcastClient(cluster, false)).getCacheManager();
        return (name, configuration) ->
                manager.getCache(name) != null ? manager.getCache(name) : manager.createCache(name, configuration);
    }
}
