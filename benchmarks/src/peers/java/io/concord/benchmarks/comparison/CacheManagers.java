package io.concord.benchmarks.comparison;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.NearCacheConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.spring.cache.HazelcastCacheManager;
import io.concord.spring.ConcordCacheManager;
import org.springframework.cache.CacheManager;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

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
        var connections =
                new LettuceConnectionFactory(Machine.HOST, cluster.ports().get(0));
        connections.afterPropertiesSet();
        return RedisCacheManager.builder(RedisCacheWriter.create(connections, writer -> writer.immediateWrites()))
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
