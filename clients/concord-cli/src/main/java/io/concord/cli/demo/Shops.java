package io.concord.cli.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts the instances of the sample on free loopback ports, and removes their processes and files at the end. Thread-safe. */
final class Shops implements AutoCloseable {
    private final Path jar;
    private final Folder folder;
    private final Map<String, String> variables;
    private final List<Shop> started = new ArrayList<>();
    private final HttpClient http;
    private boolean isClosed;

    Shops(Path jar, Store store) throws IOException {
        this.jar = jar;
        this.folder = Folder.create();
        this.http = store.http();
        var endpoints = store.endpoints().stream().map(URI::toString).collect(Collectors.joining(","));
        this.variables = Map.of("CONCORD_ENDPOINTS", endpoints, "CONCORD_TOKEN", store.token());
    }

    Shop withConcord(String name) throws IOException, InterruptedException {
        return start(name, "concord", "--concord.cache.preset=local");
    }

    /** These instances have a database of their own, because their changes would evict nothing in Concord. */
    Shop withCaffeine(String name) throws IOException, InterruptedException {
        return start(name, "caffeine", "--spring.cache.type=caffeine");
    }

    private synchronized Shop start(String name, String database, String cache)
            throws IOException, InterruptedException {
        if (isClosed) {
            throw new InterruptedException();
        }
        var directory = folder.path();
        var log = directory.resolve(name + ".log");
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx192m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djava.io.tmpdir=" + directory,
                        "-Dh2.bindAddress=127.0.0.1",
                        "-Dshop.demo=true",
                        "-jar",
                        jar.toString(),
                        cache,
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--spring.datasource.url=jdbc:h2:./" + database + ";AUTO_SERVER=TRUE",
                        // Five JVMs start at once, and a slow answer must not count as an outage.
                        "--concord.client.timeout-millis=30000",
                        "--concord.client.connect-timeout-millis=15000")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // The user's shell may name a real cluster or database.
        builder.environment().keySet().removeIf(key -> key.matches("(?i)(CONCORD|SPRING|SERVER|LOGGING)[_.].*"));
        builder.environment().putAll(variables);
        var shop = new Shop(name, builder.start(), log, http);
        started.add(shop);
        return shop;
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        started.forEach(Shop::stop);
        folder.delete();
    }
}
