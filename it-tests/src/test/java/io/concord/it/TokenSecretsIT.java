package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the secret for Concord's own tokens: after restarts, on a node with a different secret, and on disk. One node trusts a
 * provider that signs with ES256.
 */
@Tag("long")
class TokenSecretsIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String TOKENS = "/v1/tokens";
    private static final String OTHER_SECRET = "another secret of 32 characters!";

    private static final KeyPair ES256 = ProviderTokens.keys("EC", 256);
    private static final Path ES256_KEY = Path.of("target", "es256.pem").toAbsolutePath();

    private static final LocalCluster CLUSTER = Clusters.of(
            ALL.size(),
            "token-secrets",
            Clusters.OPTIONS
                    .withNodeEnvironment("n2", "MP_JWT_VERIFY_PUBLICKEY_ALGORITHM", "ES256")
                    .withNodeEnvironment(
                            "n2",
                            "MP_JWT_VERIFY_PUBLICKEY_LOCATION",
                            ES256_KEY.toUri().toString()));

    @BeforeAll
    static void start() throws IOException {
        var key = Base64.getMimeEncoder().encodeToString(ES256.getPublic().getEncoded());
        // With the line ends of Windows.
        Files.writeString(ES256_KEY, "-----BEGIN PUBLIC KEY-----\r\n" + key + "\r\n-----END PUBLIC KEY-----\r\n");
        CLUSTER.startAllAndAwaitReady(Clusters.START_TIMEOUT);
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
    }

    @Test
    void tokens_survive_a_restart_of_all_nodes_and_a_node_with_another_secret_reports_it() throws IOException {
        var kept = create("kept");
        var revoked = create("revoked");
        assertThat(admin("n1")
                        .send("DELETE", TOKENS + "/" + revoked.getString("id"), null)
                        .statusCode())
                .isEqualTo(204);
        assertThat(admin("n1").send("POST", "/v1/cluster/snapshot", null).statusCode())
                .isEqualTo(200);

        restartWithAnotherSecretOnN3();

        for (var node : ALL) {
            assertThat(client(node, kept).put("tokens/kept", node).statusCode()).isBetween(200, 204);
            assertThat(Client.code(client(node, revoked).get("tokens/kept"))).isEqualTo("token-revoked");
        }
        assertN3ReportsItsSecret();
        assertNoFileHas(List.of(kept, revoked));
    }

    @Test
    void a_token_signed_with_es256_is_accepted_where_that_algorithm_is_configured() throws Exception {
        var provider = new ProviderTokens(CLUSTER);
        var token = Jws.signed(
                provider.header().with("alg", "\"ES256\""),
                provider.claims(),
                signed -> ProviderTokens.signature("SHA256withECDSAinP1363Format", ES256.getPrivate(), signed));

        assertThat(new Client(CLUSTER.endpoint("n2"), token)
                        .put("tokens/es256", "value")
                        .statusCode())
                .isBetween(200, 204);
        var refused = new Client(CLUSTER.endpoint("n1"), token).get("tokens/es256");
        assertThat(refused.statusCode()).isEqualTo(401);
        assertThat(Client.text(refused))
                .contains("it is signed with ES256, but this server accepts only RS256"
                        + " (mp.jwt.verify.publickey.algorithm)");
    }

    private static void restartWithAnotherSecretOnN3() throws IOException {
        var file = CLUSTER.layout().files().tokensSecret();
        ALL.forEach(CLUSTER::stop);
        var right = Files.readString(file);
        Files.writeString(file, OTHER_SECRET + "\n");
        CLUSTER.start("n3");
        // A node has read the secret by the time its server is up.
        await().atMost(TIMEOUT)
                .until(() -> Files.readString(CLUSTER.files("n3").consoleLog()).contains("CWWKF0011I"));
        Files.writeString(file, right);
        CLUSTER.start("n1");
        CLUSTER.start("n2");
        CLUSTER.awaitReady(Clusters.START_TIMEOUT);
    }

    private static void assertN3ReportsItsSecret() throws IOException {
        var refused = admin("n3").sendJson("POST", TOKENS, body("late"));
        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(Client.code(refused)).isEqualTo("conflict");
        assertThat(Client.text(refused)).contains("concord.tokens.secret").doesNotContain(OTHER_SECRET);
        assertThat(health("n3")).contains("tokens-alarm");
        assertThat(health("n1")).doesNotContain("tokens-alarm");
        assertThat(Client.text(admin("n3").send("GET", "/metrics", null)).lines())
                .anyMatch(line -> line.startsWith("concord_tokens_secret_mismatch") && line.endsWith(" 1.0"));
    }

    private static void assertNoFileHas(List<JsonObject> tokens) throws IOException {
        var secrets = new Canaries();
        secrets.add(
                "the secret of the tokens",
                Files.readString(CLUSTER.layout().files().tokensSecret()).strip());
        tokens.forEach(token -> secrets.add("a token", signature(token)));
        assertThat(secrets.below(CLUSTER.layout().directory().resolve("nodes"))).isEmpty();
    }

    private static String signature(JsonObject token) {
        var text = token.getString("token");
        return text.substring(text.lastIndexOf('.') + 1);
    }

    private static JsonObject create(String name) throws IOException {
        var response = admin("n1").sendJson("POST", TOKENS, body(name));
        assertThat(response.statusCode()).as(Client.text(response)).isEqualTo(201);
        return Client.json(response);
    }

    private static String body(String name) {
        return "{\"name\":\"" + name + "\",\"groups\":[\"concord-writer\"],\"lifetime\":\"1h\"}";
    }

    private static String health(String node) throws IOException {
        return Client.text(new Client(CLUSTER.endpoint(node), null).send("GET", "/health/ready", null));
    }

    private static Client client(String node, JsonObject token) {
        return new Client(CLUSTER.endpoint(node), token.getString("token"));
    }

    private static Client admin(String node) {
        return SharedCluster.client(CLUSTER, node, TokenGroup.ADMIN);
    }
}
