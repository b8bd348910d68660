package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.SigningKey;
import io.concord.cli.dev.keys.TestCertificates;
import io.concord.cli.dev.keys.TokenClaims;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.keys.TokenMinter;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.cli.dev.layout.NodeLayout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what an operator sees who starts a node with {@code concord-server}. */
@BesideSharedCluster
@Tag("long")
class StartScriptIT {
    private final Path directory = Clusters.emptied("start-script");
    private final Path console = directory.resolve("console.log");
    private final NodeLayout node = new FreePorts().nodes(1).get(0);
    private final TestCertificates authority = new TestCertificates("HTTPS");
    private final Map<String, String> settings = new HashMap<>();
    private final List<ServerProcess> servers = new ArrayList<>();

    @BeforeEach
    void configure() throws Exception {
        Files.createDirectories(directory);
        certify("CN=first");
        Files.writeString(directory.resolve("ca.crt"), authority.authority());
        settings.put("JAVA_HOME", System.getProperty("java.home"));
        settings.put("JVM_ARGS", ServerProcess.JVM_ARGS);
        settings.put("WLP_HOME", Clusters.libertyHome().toString());
        settings.put("WLP_OUTPUT_DIR", directory.resolve("run").toString());
        settings.put("CONCORD_NODE_ID", "n1");
        settings.put("CONCORD_CLUSTER_MEMBERS", "n1=127.0.0.1:" + node.clusterPort());
        settings.put("CONCORD_CLUSTER_BOOTSTRAP", "true");
        settings.put("CONCORD_DATA_DIR", directory.resolve("data").toString());
        settings.put("CONCORD_HTTP_PORT", Integer.toString(node.httpPort()));
        settings.put("CONCORD_HTTPS_PORT", Integer.toString(node.httpsPort()));
        // Relative paths begin in the server's output directory.
        settings.put("CONCORD_HTTPS_CERTIFICATE", "../../tls.crt");
        settings.put("CONCORD_HTTPS_KEY", "../../tls.key");
        settings.put("CONCORD_TOKENS_SECRET", UUID.randomUUID().toString());
        settings.put("CONCORD_REQUEST_TIMEOUT_MILLIS", Clusters.REQUEST_TIMEOUT_MILLIS);
    }

    @AfterEach
    void stop() {
        ServerProcess.close(servers);
    }

    @Test
    void wrong_settings_are_reported_before_open_liberty_starts() throws Exception {
        authority.pem(directory.resolve("other.crt"), directory.resolve("tls.key"), "CN=other");
        settings.put("CONCORD_NODE_IT", "n1");
        settings.put("JVM_ARGS", "'-Dconcord.limits.value-bytes-max=1 MiB'");

        assertThat(refusal())
                .startsWith("Concord does not start: 3 problems in its configuration\n")
                .contains(
                        "did you mean CONCORD_NODE_ID?",
                        "is '1 MiB'",
                        "the private key does not belong to the certificate")
                .doesNotContain("concord init", settings.get("CONCORD_TOKENS_SECRET"));
    }

    @Test
    void a_node_without_settings_names_the_first_commands() throws Exception {
        settings.keySet().removeIf(name -> name.startsWith("CONCORD_"));

        assertThat(refusal()).contains("concord.node.id is not set", "concord init n1=", "IMAGE dev");
    }

    @Test
    void the_warm_up_leaves_no_trace_and_client_certificates_need_no_provider() throws Exception {
        settings.put("CONCORD_METRICS_ROLE", "everybody");
        settings.put("CONCORD_AUDIT_EVENTS", "admin,writes,reads");
        settings.put("CONCORD_LIMITS_REQUESTS_PER_SECOND", "1");
        settings.put("CONCORD_LIMITS_BURST_SECONDS", "1");
        settings.put("CONCORD_HTTPS_CLIENT_AUTHENTICATION", "optional");
        settings.put("CONCORD_HTTPS_CLIENT_AUTHORITIES", "../../ca.crt");
        settings.put("CONCORD_HTTPS_CLIENT_GROUPS", "deployer=concord-admin");

        startAndAwaitReady();

        assertThat(LogFiles.text(console))
                .contains("\"message\":\"n1 is leader in term 1, leader is n1\"")
                .doesNotContain("\"INFO\"", "\"ERROR\"", "SSL certificate created");
        assertThat(Client.text(plain(null).send("GET", "/metrics", null)))
                .contains("threadpool_size")
                .containsPattern("concord_store_revision\\S* 0")
                .doesNotContainPattern(
                        "(?m)^concord_(requests|rate_limited|auth_failures|access_refusals|cache_misses)\\S* [1-9]");
        assertThat(plain(null).get("colour").statusCode()).isEqualTo(401);
        assertThat(Client.overHttps(authority.client("CN=deployer"), node.httpsPort(), null)
                        .get("colour")
                        .statusCode())
                .isEqualTo(404);
        var audit = directory.resolve("run/concord/logs/audit.jsonl");
        await().atMost(Clusters.START_TIMEOUT).until(() -> LogFiles.text(audit).contains("deployer"));
        assertThat(LogFiles.text(audit)).doesNotContain("warm-up");
        assertThat(directory.resolve("run/concord/logs/state/plugin-cfg.xml")).doesNotExist();
    }

    @Test
    void events_are_single_lines_and_ltpa_keys_are_created_only_when_a_provider_is_added() throws Exception {
        var key = SigningKey.generate();
        var client = plain(new TokenMinter(key).mint("anna", TokenGroup.ADMIN, Duration.ofHours(1)));
        settings.put("CONCORD_LOG_CONSOLE_FORMAT", "simple");
        settings.put("CONCORD_HTTPS_RELOAD_MILLIS", "200");
        startAndAwaitReady();

        certify("CN=second\nforged");

        awaitLine("changed; new connections use");
        awaitLine(" A the voters are n1");
        assertThat(LogFiles.text(console)).contains("second forged").doesNotContain("\nforged");
        assertThat(client.get("colour").statusCode()).isEqualTo(401);
        assertThat(directory.resolve("run/concord/resources/security/ltpa.keys"))
                .doesNotExist();

        stop();
        settings.put("MP_JWT_VERIFY_ISSUER", TokenClaims.ISSUER);
        settings.put("MP_JWT_VERIFY_AUDIENCES", TokenClaims.AUDIENCE);
        settings.put(
                "MP_JWT_VERIFY_PUBLICKEY",
                "-----BEGIN PUBLIC KEY-----\n"
                        + Base64.getEncoder().encodeToString(key.publicKey().getEncoded())
                        + "\n-----END PUBLIC KEY-----");
        startAndAwaitReady();

        assertThat(client.get("colour").statusCode()).isEqualTo(404);
    }

    private void certify(String subject) throws Exception {
        authority.pem(directory.resolve("tls.crt"), directory.resolve("tls.key"), subject);
    }

    private Process start() throws IOException {
        Files.deleteIfExists(console);
        var script = Clusters.projectHome().resolve("deploy/concord-server").toString();
        var server = ServerProcess.start("n1", script, directory, console, settings);
        servers.add(server);
        return server.process();
    }

    private String refusal() throws IOException {
        var process = start();
        await().atMost(Clusters.START_TIMEOUT).until(() -> !process.isAlive());
        assertThat(process.exitValue()).isEqualTo(78);
        assertThat(directory.resolve("run/concord/workarea")).doesNotExist();
        return LogFiles.text(console);
    }

    private void startAndAwaitReady() throws IOException {
        start();
        awaitLine("the code for requests is loaded");
        await().atMost(Clusters.START_TIMEOUT)
                .ignoreExceptions()
                .until(() -> plain(null).send("GET", "/health/ready", null).statusCode() == 200);
    }

    private void awaitLine(String text) {
        await().atMost(Clusters.START_TIMEOUT)
                .failFast(() -> assertThat(LogFiles.text(console)).doesNotContain("does not start", "ended early"))
                .untilAsserted(() -> assertThat(LogFiles.text(console)).contains(text));
    }

    private Client plain(@Nullable String token) {
        return new Client(URI.create("http://127.0.0.1:" + node.httpPort()), token);
    }
}
