package io.concord.benchmarks.comparison;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import org.jspecify.annotations.Nullable;
import org.springframework.data.redis.cache.RedisCache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;

/** Spring's caches on a Redis whose puts and evictions wait for one replica. {@code WAIT} blocks its connection, so each thread has its own. */
final class DurableRedis extends RedisCacheManager {
    // Justification: the connections last as long as the program.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<RedisCommands<byte[], byte[]>> connections;

    DurableRedis(Cluster cluster) {
        super(CacheManagers.redisWriter(cluster), RedisCacheConfiguration.defaultCacheConfig());
        var client =
                RedisClient.create(RedisURI.create(Machine.HOST, cluster.ports().get(0)));
        connections = ThreadLocal.withInitial(
                () -> client.connect(ByteArrayCodec.INSTANCE).sync());
    }

    @Override
    protected RedisCache getMissingCache(String name) {
        return new RedisCache(name, getCacheWriter(), getDefaultCacheConfiguration()) {
            @Override
            protected @Nullable Object lookup(Object key) {
                var bytes = connections.get().get(serializeCacheKey(createCacheKey(key)));
                return bytes == null ? null : deserializeCacheValue(bytes);
            }

            @Override
            public void put(Object key, @Nullable Object value) {
                var redis = connections.get();
                redis.set(serializeCacheKey(createCacheKey(key)), serializeCacheValue(toStoreValue(value)));
                awaitReplica(redis);
            }

            @Override
            public void evict(Object key) {
                var redis = connections.get();
                redis.del(serializeCacheKey(createCacheKey(key)));
                awaitReplica(redis);
            }
        };
    }

    static void awaitReplica(RedisCommands<byte[], byte[]> redis) {
        if (redis.waitForReplication(1, Servers.CALL_TIMEOUT_MILLIS) < 1) {
            throw new IllegalStateException("no replica has confirmed a write");
        }
    }
}
