package io.concord.benchmarks.comparison;

import io.lettuce.core.RedisClient;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.StringCodec;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.cache.Cache;

/** An instance of an application that keeps values in its memory, and has a connection of its own. */
interface FleetInstance {
    /** Creates the entries in the servers, if those store values. */
    default void create(List<String> keys) {}

    void load(List<String> keys);

    boolean holds(String key);

    void evict(String key);

    /** A Spring cache with local values. */
    record Local(Cache cache) implements FleetInstance {
        @Override
        public void load(List<String> keys) {
            keys.forEach(key -> cache.get(key, () -> key));
        }

        @Override
        public boolean holds(String key) {
            return cache.get(key) != null;
        }

        @Override
        public void evict(String key) {
            cache.evict(key);
        }
    }

    /** A client of Redis with {@code CLIENT TRACKING}. Redis tells it when a key changes that it has read. */
    final class Tracking implements FleetInstance {
        private final Set<String> memory = ConcurrentHashMap.newKeySet();
        private final RedisCommands<String, String> redis;

        Tracking(RedisClient client) {
            var connection = client.connect();
            connection.addListener(message -> {
                if (message.getContent(StringCodec.UTF8::decodeKey).get(1) instanceof List<?> invalidated) {
                    invalidated.forEach(memory::remove);
                }
            });
            redis = connection.sync();
            redis.clientTracking(TrackingArgs.Builder.enabled());
        }

        @Override
        public void create(List<String> keys) {
            redis.mset(keys.stream().collect(Collectors.toMap(key -> key, key -> "value")));
        }

        @Override
        public void load(List<String> keys) {
            redis.mget(keys.toArray(String[]::new));
            memory.addAll(keys);
        }

        @Override
        public boolean holds(String key) {
            return memory.contains(key);
        }

        @Override
        public void evict(String key) {
            redis.del(key);
        }
    }
}
