package io.concord.it;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A server that deploys the archives in one of its directories.
 *
 * @param managementPort the port of health checks and metrics
 */
record AutoDeployServer(ServerProcess server, Path war, Path deployments, int port, int managementPort)
        implements ApplicationServer {
    /** Starts a JVM in a directory, which also gets its log and its temporary files. */
    static ServerProcess java(Path directory, Map<String, String> environment, String... arguments) throws IOException {
        var options =
                Stream.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + directory);
        return ServerProcess.start(
                directory.getFileName().toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                directory,
                directory.resolve("console.log"),
                environment,
                Stream.concat(options, Stream.of(arguments)).toArray(String[]::new));
    }

    @Override
    public URI uri(String path) {
        boolean ofServer = path.startsWith("/health") || path.startsWith("/metrics");
        return URI.create("http://127.0.0.1:" + (ofServer ? managementPort + path : port + "/shop" + path));
    }

    /** Moves a copy, so that the server never sees half an archive. */
    @Override
    public void addApplication() throws IOException {
        var copy = Files.copy(war, war.resolveSibling("copy"));
        Files.move(copy, Files.createDirectories(deployments).resolve(war.getFileName()));
    }

    @Override
    public void removeApplication() throws IOException {
        Files.delete(deployments.resolve(war.getFileName()));
    }

    @Override
    public ProcessHandle javaProcess() {
        return server.process().toHandle();
    }

    @Override
    public void close() {
        ServerProcess.close(List.of(server));
    }
}
