package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Switches traces on as the manual says, in the reduced Open Liberty that the archive and the image have. */
@Tag("long")
class TracesIT {
    private static final String CALLER = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String BATCH_CALLER = "5bf92f3577b34da6a3ce929d0e0e4737";

    @Test
    void traces_are_sent_once_enabled_and_contain_neither_values_nor_tokens() throws Exception {
        var received = new ByteArrayOutputStream();
        var collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var others = new CopyOnWriteArrayList<String>();
        collector.createContext("/", exchange -> {
            others.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        collector.createContext("/v1/traces", exchange -> {
            synchronized (received) {
                received.write(exchange.getRequestBody().readAllBytes());
            }
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        collector.start();
        try (var cluster = tracedNode(collector.getAddress().getPort())) {
            cluster.startAll();
            cluster.awaitReady(Clusters.START_TIMEOUT, progress -> {});
            var token = Host.of(cluster).token("alice", TokenGroup.ADMIN, Duration.ofHours(1));
            var client = new Client(cluster.layout().endpoints().get(0), token);

            client.put("greeting", "hello", "traceparent", parent(CALLER));
            client.send("POST", "/v1/batch", new byte[1], "traceparent", parent(BATCH_CALLER));

            await().atMost(Duration.ofSeconds(30))
                    .until(() ->
                            text(received).contains("/v1/kv") && text(received).contains("/v1/batch"));
            assertThat(text(received)).contains(bytes(CALLER), bytes(BATCH_CALLER));
            assertThat(others).as("metrics and logs stay where they are").isEmpty();
            assertThat(text(received)).doesNotContain("hello").doesNotContain(token);
        } finally {
            collector.stop(0);
        }
    }

    private static LocalCluster tracedNode(int collectorPort) throws IOException {
        var directory = Files.createDirectories(Clusters.emptied("traces"));
        var unpack = new ProcessBuilder("tar", "-xzf", Archive.file().toString(), "--strip-components=1");
        assertThat(Shell.Running.start("tar", unpack.directory(directory.toFile()))
                        .await()
                        .exitCode())
                .isZero();
        var liberty = directory.resolve("wlp");
        var defaults = Files.createDirectories(liberty.resolve("usr/servers/concord/configDropins/defaults"));
        Files.copy(Runbook.file("deploy/telemetry/telemetry.xml"), defaults.resolve("telemetry.xml"));

        var options = Clusters.OPTIONS.withEnvironment("OTEL_BSP_SCHEDULE_DELAY", "100");
        for (var variable : documentedForTraces().entrySet()) {
            var value = variable.getValue().replace("collector.example:4318", "127.0.0.1:" + collectorPort);
            options = options.withEnvironment(variable.getKey(), value);
        }
        return new LocalCluster(
                new ClusterLayout("traces", new FreePorts().nodes(1), directory.resolve("cluster"), liberty), options);
    }

    /** Returns the variables for traces exactly as the document shows them. */
    private static Map<String, String> documentedForTraces() throws IOException {
        var variables = new LinkedHashMap<String, String>();
        Pattern.compile("^(OTEL_[A-Z_]+)=(.*)$", Pattern.MULTILINE)
                .matcher(Files.readString(Runbook.file("docs/operations/operations.md")))
                .results()
                .forEach(line -> variables.put(line.group(1), line.group(2)));
        assertThat(variables).containsEntry("OTEL_SDK_DISABLED", "false");
        return variables;
    }

    private static String parent(String trace) {
        return "00-" + trace + "-00f067aa0ba902b7-01";
    }

    /** Returns a trace id as it appears in the protocol of OpenTelemetry. */
    private static String bytes(String trace) {
        return new String(HexFormat.of().parseHex(trace), StandardCharsets.ISO_8859_1);
    }

    private static String text(ByteArrayOutputStream received) {
        synchronized (received) {
            return received.toString(StandardCharsets.ISO_8859_1);
        }
    }
}
