package io.concord.benchmarks.comparison;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spring.cache.HazelcastCacheManager;
import io.concord.spring.ConcordCacheManager;
import java.util.List;
import org.springframework.cache.CacheManager;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.serializer.JacksonJsonRedisSerializer;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;
import org.springframework.data.redis.serializer.RedisSerializer;
import tools.jackson.databind.json.JsonMapper;

/** Creates Spring's cache managers, each with a connection of its own. */
final class CacheManagers {
    private CacheManagers() {}

    static CacheManager concord(Servers.Secured concord, String nearCache) {
        return ConcordCacheManager.builder(concord.uri(), concord.properties(nearCache))
                .build();
    }

    static CacheManager concordShared(Servers.Secured concord) {
        var properties = concord.properties();
        properties.setProperty("concord.client.preset", "shared");
        return ConcordCacheManager.builder(concord.uri(), properties).build();
    }

    static CacheManager concordLocal(Servers.Secured concord) {
        return concordLocal(concord, "");
    }

    static CacheManager concordLocal(Servers.Secured concord, String cachePrefix) {
        var properties = concord.properties("off");
        if (!cachePrefix.isEmpty()) {
            properties.setProperty("concord.client.cache-prefix", cachePrefix);
        }
        properties.setProperty("concord.client.values", "local");
        // Otherwise a failed call would count as a fast one.
        properties.setProperty("concord.client.on-unavailable", "fail");
        return ConcordCacheManager.builder(concord.uri(), properties).build();
    }

    /** Waits for each write, as the other managers do. */
    static CacheManager redis(Cluster cluster) {
        return redis(cluster, RedisSerializer.java());
    }

    static CacheManager redis(Cluster cluster, String cachePrefix) {
        return RedisCacheManager.builder(redisWriter(cluster))
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().prefixCacheNameWith(cachePrefix))
                .build();
    }

    static CacheManager redisWithJson(Cluster cluster) {
        var mapper = new JsonMapper();
        return redis(
                cluster,
                new JacksonJsonRedisSerializer<>(
                        mapper, mapper.getTypeFactory().constructCollectionType(List.class, Baskets.Offer.class)));
    }

    static RedisCacheWriter redisWriter(Cluster cluster) {
        var connections =
                new LettuceConnectionFactory(Machine.HOST, cluster.ports().get(0));
        connections.afterPropertiesSet();
        return RedisCacheWriter.create(connections, writer -> writer.immediateWrites());
    }

    private static CacheManager redis(Cluster cluster, RedisSerializer<?> values) {
        return RedisCacheManager.builder(redisWriter(cluster))
                .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig()
                        .serializeValuesWith(SerializationPair.fromSerializer(values)))
                .build();
    }

    /** The near cache keeps objects, and has the default invalidation. */
    static CacheManager hazelcast(Cluster cluster, boolean nearCache) {
        return new HazelcastCacheManager(hazelcastClient(cluster, nearCache));
    }

    static HazelcastInstance hazelcastClient(Cluster cluster, boolean nearCache) {
        var config = new ClientConfig().setProperty("hazelcast.logging.type", "none");
        config.getNetworkConfig()
                .addAddress(cluster.addresses("").split(","))
                .getAutoDetectionConfig()
                .setEnabled(false);
        if (nearCache) {
            config.addNearCacheConfig(new NearCacheConfig("*").setInMemoryFormat(InMemoryFormat.OBJECT));
        }
        return HazelcastClient.newHazelcastClient(config);
    }
}
