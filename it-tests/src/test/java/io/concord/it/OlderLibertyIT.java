package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.layout.FreePorts;
import io.concord.cli.dev.layout.NodeLayout;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the shipped server on an older Open Liberty. That version lacks Jakarta EE 11, so the test changes the features to those of 10. */
@Tag("long")
class OlderLibertyIT {
    private static final String VERSION = "26.0.0.3";
    private static final String CLOSE = "Host: localhost\r\nConnection: close\r\n\r\n";

    private final Path root = Clusters.emptied("older-liberty");
    private final NodeLayout node = new FreePorts().nodes(1).get(0);

    OlderLibertyIT() throws IOException {}

    @Test
    void a_node_has_all_aids_and_starts_without_one_whose_check_fails() throws Exception {
        install();

        var server = start();
        try {
            awaitReady();
            assertThat(answers("GET /v1/kv/k HTTP/1.1\r\nHost: localhost\r\n\r\nGET /v1/kv/k HTTP/1.1\r\n" + CLOSE))
                    .containsPattern("(?s)HTTP/1.1 404.*HTTP/1.1 404");
            assertThat(answers("GET /v1/kv/k HTTP/7.1\r\n" + CLOSE)).startsWith("HTTP/1.1 505");
            assertThat(answers("get /v1/kv/k HTTP/1.1\r\n" + CLOSE)).startsWith("HTTP/1.1 400");
            assertThat(doctor()).contains("leader").doesNotContain("open-liberty");
        } finally {
            ServerProcess.close(List.of(server));
        }

        renameFieldOfVersions();
        server = start();
        try {
            awaitReady();
            assertThat(answers("get /v1/kv/k HTTP/1.1\r\n" + CLOSE)).startsWith("HTTP/1.1 400");
            assertThat(doctor())
                    .containsPattern("open-liberty +n1 runs without 1 aid")
                    .contains("HTTP parser");
        } finally {
            ServerProcess.close(List.of(server));
        }
    }

    private void install() throws IOException {
        Artifacts.unpack("io.openliberty:openliberty-runtime:" + VERSION + ":zip", root);
        var copy = new Shell(Map.of("FROM", Clusters.libertyHome().toString(), "TO", root + "/wlp"))
                .start("cp -R \"$FROM/usr\" \"$TO\" && chmod +x \"$TO/bin/server\"")
                .await(Duration.ofMinutes(1));
        assertThat(copy.exitCode()).as(copy.err()).isZero();
        var server = root.resolve("wlp/usr/servers/concord");
        replace(
                server.resolve("server.xml"),
                Map.of("restfulWS-4.0", "restfulWS-3.1", "websocket-2.2", "websocket-2.1", "cdi-4.1", "cdi-4.0"));
        replace(server.resolve("logins.xml"), Map.of("appSecurity-6.0", "appSecurity-5.0"));
        try (var war = FileSystems.newFileSystem(server.resolve("apps/concord-server.war"))) {
            replace(war.getPath("WEB-INF/web.xml"), Map.of("\"6.1\"", "\"6.0\""));
            replace(war.getPath("WEB-INF/beans.xml"), Map.of("\"4.1\"", "\"4.0\""));
        }
    }

    /** Imitates another version. The field is private, and its new name has the same length, so the class file stays valid. */
    private void renameFieldOfVersions() throws IOException {
        try (var bundles = Files.newDirectoryStream(root.resolve("wlp/lib"), "com.ibm.ws.transport.http_*.jar");
                var bundle = FileSystems.newFileSystem(bundles.iterator().next())) {
            replace(
                    bundle.getPath("com/ibm/wsspi/http/channel/values/VersionValues.class"),
                    Map.of("myMatcher", "myVersion"));
        }
    }

    private static void replace(Path file, Map<String, String> replacements) throws IOException {
        for (var each : replacements.entrySet()) {
            var content = Files.readString(file, StandardCharsets.ISO_8859_1);
            Files.writeString(file, content.replace(each.getKey(), each.getValue()), StandardCharsets.ISO_8859_1);
        }
    }

    private ServerProcess start() throws IOException {
        var environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "JVM_ARGS",
                ServerProcess.JVM_ARGS,
                "keystore_password",
                "older-liberty",
                "CONCORD_NODE_ID",
                "n1",
                "CONCORD_CLUSTER_MEMBERS",
                "n1=127.0.0.1:" + node.clusterPort(),
                "CONCORD_CLUSTER_BOOTSTRAP",
                "true",
                "CONCORD_HTTP_PORT",
                String.valueOf(node.httpPort()),
                "CONCORD_HTTPS_PORT",
                "-1",
                "CONCORD_DATA_DIR",
                root + "/data",
                "CONCORD_AUTH_ENABLED",
                "false");
        return ServerProcess.start(
                "n1",
                root + "/wlp/bin/server",
                root,
                root.resolve("console.log"),
                environment,
                "run",
                "concord",
                "--clean");
    }

    private void awaitReady() {
        await().atMost(Clusters.START_TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> answers("GET /health/ready HTTP/1.1\r\n" + CLOSE).startsWith("HTTP/1.1 200"));
    }

    private String answers(String requests) throws IOException {
        try (var socket = new Socket(NodeLayout.HOST, node.httpPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private String doctor() throws IOException {
        var ended = new Shell(Map.of())
                .concord("doctor", "--endpoint", node.endpoint().toString(), "--token", "unused");
        return ended.out() + ended.err();
    }
}
