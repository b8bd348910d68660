package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.layout.FreePorts;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** An application in a JVM of its own, which answers HTTP requests with text. */
record WebProcess(ServerProcess server, int port, Path log) implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** @param portProperty the system property that gets a free port */
    static WebProcess start(Path parent, EmbeddedConcord store, String portProperty, List<String> arguments)
            throws IOException {
        var directory = Files.createTempDirectory(Files.createDirectories(parent), "instance");
        int port = new FreePorts().cluster();
        var server = AutoDeployServer.java(
                directory,
                Map.of("CONCORD_ENDPOINTS", store.endpoint(), "CONCORD_TOKEN", store.token()),
                Stream.concat(Stream.of("-D" + portProperty + "=" + port), arguments.stream())
                        .toArray(String[]::new));
        return new WebProcess(server, port, directory.resolve("console.log"));
    }

    void awaitAnswer(String path) throws IOException {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> !server.isAlive() || !get(path).isEmpty());
        assertThat(server.isAlive()).as(Files.readString(log)).isTrue();
    }

    String get(String path) {
        return getAsync(path).join();
    }

    CompletableFuture<String> getAsync(String path) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
                .timeout(TIMEOUT);
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(answer -> {
                    assertThat(answer.statusCode()).as("%s; see %s", path, log).isEqualTo(200);
                    return answer.body();
                });
    }

    @Override
    public void close() {
        ServerProcess.close(List.of(server));
    }
}
