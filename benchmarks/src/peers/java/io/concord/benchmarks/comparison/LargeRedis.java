package io.concord.benchmarks.comparison;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Redis with the default settings of its append-only file. A rewrite of that file is its snapshot. */
final class LargeRedis extends LargeServer {
    private final int port;
    private final int megabytes;
    private final StatefulRedisConnection<String, byte[]> connection;
    private final RedisClient client;

    LargeRedis(Machine machine, int megabytes) throws IOException, InterruptedException {
        this(machine, megabytes, machine.freePorts(1).get(0));
    }

    private LargeRedis(Machine machine, int megabytes, int port) throws IOException, InterruptedException {
        super(machine, "redis", command(machine.path("redis"), port));
        this.port = port;
        this.megabytes = megabytes;
        child.await(() -> Servers.answers(port, "PING\r\nQUIT\r\n", "PONG"));
        client = RedisClient.create(RedisURI.create(Machine.HOST, port));
        connection = client.connect(RedisCodec.of(StringCodec.ASCII, ByteArrayCodec.INSTANCE));
    }

    private static ProcessBuilder command(Path data, int port) {
        var command = new ProcessBuilder("redis-server", "--bind", Machine.HOST, "--port", Integer.toString(port));
        command.command().addAll(List.of("--save", "", "--appendonly", "yes", "--repl-diskless-sync-delay", "0"));
        return command.directory(data.toFile());
    }

    @Override
    Dataset.Writer writer() {
        return (key, value) -> connection.async().set(key, value).toCompletableFuture();
    }

    @Override
    Dataset.Writer becomeCache() {
        connection.sync().flushall();
        connection.sync().configSet(Map.of("maxmemory", megabytes + "mb", "maxmemory-policy", "allkeys-lru"));
        return writer();
    }

    @Override
    long entries() {
        return connection.sync().dbsize();
    }

    @Override
    double countedBytes() {
        return liveBytes();
    }

    @Override
    double liveBytes() {
        return figure(connection.sync().info("memory"), "used_memory");
    }

    @Override
    String lastSnapshot() {
        return Double.toString(persistence("aof_rewrites"));
    }

    @Override
    boolean isWritingSnapshot() {
        return persistence("aof_rewrite_in_progress") > 0;
    }

    @Override
    void snapshot() throws InterruptedException {
        connection.sync().bgrewriteaof();
        child.await(TIMEOUT, () -> !isWritingSnapshot());
    }

    @Override
    double backgroundSeconds() throws IOException {
        return usage.childrenSeconds() + usage.threadSeconds("bio_close_file");
    }

    @Override
    void backUp(Path file) throws IOException, InterruptedException {
        run(new ProcessBuilder(
                "redis-cli", "-h", Machine.HOST, "-p", Integer.toString(port), "--rdb", file.toString()));
        child.await(() -> persistence("rdb_bgsave_in_progress") == 0);
    }

    @Override
    void kill() throws InterruptedException {
        client.shutdown();
        super.kill();
    }

    private double persistence(String name) {
        return figure(connection.sync().info("persistence"), name);
    }
}
