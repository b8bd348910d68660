package io.concord.jdbc.redis;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.springframework.cache.CacheManager;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.serializer.GenericJacksonJsonRedisSerializer;
import org.springframework.data.redis.serializer.RedisSerializationContext.SerializationPair;
import org.springframework.data.redis.serializer.RedisSerializer;

/** A process of {@code redis-server}, which must be on the {@code PATH}. */
final class Redis implements AutoCloseable {
    private final Process process;
    private final LettuceConnectionFactory connections;

    Redis(Path directory) throws IOException {
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        process = new ProcessBuilder("redis-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("redis.log").toFile())
                .start();
        connections = new LettuceConnectionFactory("127.0.0.1", port);
        try {
            connections.start();
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(connections::initConnection);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The manager waits for its writes. By default, Spring Data Redis 4 does not, and its answers would depend on timing. */
    CacheManager manager(Provider provider, ClassLoader classes, boolean isTransactionAware) {
        var serializer = provider == Provider.REDIS_JSON ? json(classes) : RedisSerializer.java(classes);
        var defaults = RedisCacheConfiguration.defaultCacheConfig(classes)
                .serializeValuesWith(SerializationPair.fromSerializer(serializer));
        var builder = RedisCacheManager.builder(
                        RedisCacheWriter.create(connections, writer -> writer.immediateWrites()))
                .cacheDefaults(defaults)
                .withCacheConfiguration(Tallies.STRICT_CACHE, defaults.disableCachingNullValues())
                .withCacheConfiguration(Tallies.BRIEF_CACHE, defaults.entryTtl(Duration.ofMillis(300)));
        return (isTransactionAware ? builder.transactionAware() : builder).build();
    }

    private static RedisSerializer<Object> json(ClassLoader classes) {
        return GenericJacksonJsonRedisSerializer.builder()
                .enableUnsafeDefaultTyping()
                .customize(mapper -> mapper.typeFactory(mapper.typeFactory().withClassLoader(classes))
                        .changeDefaultVisibility(
                                visible -> visible.withFieldVisibility(JsonAutoDetect.Visibility.NON_PRIVATE)))
                .build();
    }

    void configure(String setting, String value) {
        try (var connection = connections.getConnection()) {
            connection.serverCommands().setConfig(setting, value);
        }
    }

    @Override
    public void close() {
        try {
            connections.destroy();
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }
}
