package io.concord.jdbc.redis;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.springframework.cache.CacheManager;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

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
    CacheManager manager(boolean isTransactionAware) {
        var builder = RedisCacheManager.builder(
                        RedisCacheWriter.create(connections, writer -> writer.immediateWrites()))
                .withCacheConfiguration(
                        Tallies.STRICT_CACHE,
                        RedisCacheConfiguration.defaultCacheConfig().disableCachingNullValues())
                .withCacheConfiguration(
                        Tallies.BRIEF_CACHE,
                        RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofMillis(300)));
        return (isTransactionAware ? builder.transactionAware() : builder).build();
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
