package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends one table of tokens to Concord's server and to an operator's own, with the optional settings of MicroProfile JWT. */
@Tag("long")
@BesideSharedCluster
class JwtSettingsIT {
    private static final String ISSUER = "https://login.example/";
    private static final String CLUSTER = "jwt-settings";

    /** Times are seconds from now. The last column is the status with {@link Setup#TIMES}. */
    private static final String TOKENS = """
            fresh                     | concord | iat=0 exp=600        | 200
            for the second audience   | shop    | iat=0 exp=600        | 200
            for another audience      | billing | iat=0 exp=600        | 401
            older than the age        | concord | iat=-40 exp=600      | 401
            without iat               | concord | exp=600              | 401
            expired beyond the skew   | concord | iat=-13 exp=-12      | 401
            early within the skew     | concord | iat=5 exp=600        | 200
            early beyond the skew     | concord | iat=28 exp=600       | 401
            nbf beyond the skew       | concord | iat=0 nbf=28 exp=600 | 401
            """;

    enum Setup {
        TIMES(
                "mp.jwt.token.header",
                Map.of(
                        "mp.jwt.verify.token.age", "15",
                        "mp.jwt.verify.clock.skew", "10",
                        "mp.jwt.token.header", "Cookie")),
        ENCRYPTION("mp.jwt.decrypt.key.location", Map.of("mp.jwt.decrypt.key.location", "private.pem"));

        final String unsupported;
        final Map<String, String> settings;

        Setup(String unsupported, Map<String, String> settings) {
            this.unsupported = unsupported;
            this.settings = settings;
        }
    }

    private final RSAKey key = new RSAKeyGenerator(2048).keyID("k1").generate();
    private final PrivateKey signer = key.toPrivateKey();
    private final SoftAssertions softly = new SoftAssertions();
    private final Path keys;
    private final Path secret;

    JwtSettingsIT(@TempDir Path directory) throws JOSEException, IOException {
        keys = Files.writeString(directory.resolve("keys.json"), new JWKSet(key).toString());
        secret = Files.writeString(
                directory.resolve("tokens.secret"), UUID.randomUUID().toString());
    }

    @ParameterizedTest
    @EnumSource
    void concords_server_follows_environment_variables(Setup setup) throws Exception {
        var options = Clusters.OPTIONS;
        for (var setting : settings(setup).entrySet()) {
            options = options.withEnvironment(
                    setting.getKey().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), setting.getValue());
        }
        try (var cluster = Clusters.of(1, CLUSTER, options)) {
            cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);

            check(
                    setup,
                    cluster.endpoint("n1"),
                    "",
                    Files.readString(cluster.files("n1").logs().resolve("messages.log")));
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @EnumSource
    void an_operators_own_server_follows_its_variables(Setup setup) throws Exception {
        var root = Clusters.emptied("jwt-settings-own");
        var node = new FreePorts().nodes(1).get(0);
        try (var programs = new StandIns(root.resolve("programs"));
                var server = new OwnServer(node, root.resolve("n1"), new OperatorShell(root, programs))) {
            server.start(server.installAlone(settings(setup)) + """
                    <featureManager><feature>mpJwt-2.1</feature></featureManager>
                    <webAppSecurity useAuthenticationDataForUnprotectedResource="false"/>
                    <mpJwt id="staff" tokenAge="1m" clockSkew="20s"/>
                    """);
            server.awaitStatus("/concord/health/ready", 200);

            check(setup, node.endpoint(), "/concord", server.log());
            softly.assertThat(status(node.endpoint(), "/concord" + SelfIT.SELF, token("concord", "iat=0 exp=600")))
                    .as("an unsupported setting locks no caller out")
                    .isEqualTo(200);
            for (var attribute : List.of("tokenAge", "clockSkew")) {
                softly.assertThat(server.log().contains("Concord ignores " + attribute))
                        .as("warning that %s is stricter than the settings", attribute)
                        .isEqualTo(setup != Setup.TIMES);
            }
        }
        softly.assertAll();
    }

    private Map<String, String> settings(Setup setup) {
        var settings = new HashMap<>(setup.settings);
        settings.put("mp.jwt.verify.issuer", ISSUER);
        settings.put("mp.jwt.verify.audiences", "concord,shop");
        settings.put("mp.jwt.verify.publickey.location", "file:" + keys);
        settings.put("concord.cluster.name", CLUSTER);
        settings.put("concord.tokens.secret-file", secret.toString());
        return settings;
    }

    private void check(Setup setup, URI node, String context, String log) throws IOException {
        var own = ownToken(node + context);
        softly.assertThat(log.lines().filter(line -> line.contains("is not supported")))
                .anyMatch(line -> line.contains(setup.unsupported));
        for (var row : (setup == Setup.TIMES ? TOKENS : "")
                .lines()
                .map(line -> line.split(" *\\| ", -1))
                .toList()) {
            for (var path : List.of(context + SelfIT.SELF, "/metrics")) {
                softly.assertThat(status(node, path, token(row[1], row[2])))
                        .as("%s at %s", row[0], path)
                        .isEqualTo(Integer.parseInt(row[3]));
            }
        }
        if (setup == Setup.TIMES) {
            var cached = token("concord", "iat=0 exp=600");
            softly.assertThat(status(node, context + SelfIT.SELF, cached)).isEqualTo(200);
            softly.assertThatCode(() -> await().atMost(Duration.ofSeconds(40))
                            .pollInterval(Duration.ofSeconds(1))
                            .until(() -> status(node, context + SelfIT.SELF, cached) == 401))
                    .as("a cached token ends at its age")
                    .doesNotThrowAnyException();
        }
        softly.assertThat(status(node, context + SelfIT.SELF, own))
                .as("Concord's own token, at any age")
                .isEqualTo(200);
    }

    private String ownToken(String endpoint) {
        var ended = new Shell(Map.of("CONCORD_ENDPOINTS", endpoint))
                .concord(
                        "token",
                        "create",
                        "root",
                        "--group",
                        "concord-admin",
                        "--secret-file",
                        secret.toString(),
                        "--cluster",
                        CLUSTER);
        assertThat(ended.exitCode()).as(ended.toString()).isZero();
        return ended.out().strip();
    }

    private static int status(URI node, String path, String token) throws IOException {
        return new Client(node, token).send("GET", path, null).statusCode();
    }

    private String token(String audience, String times) {
        var claims = RawJson.parsed("{\"sub\":\"alice\",\"groups\":[\"concord-reader\"]}")
                .with("iss", RawJson.text(ISSUER))
                .with("aud", RawJson.text(audience));
        long now = Instant.now().getEpochSecond();
        for (var time : times.split(" ", -1)) {
            claims = claims.with(time.substring(0, 3), Long.toString(now + Long.parseLong(time.substring(4))));
        }
        return Jws.signed(
                RawJson.parsed("{\"kid\":\"k1\",\"alg\":\"RS256\"}"),
                claims,
                signed -> ProviderTokens.signature("SHA256withRSA", signer, signed));
    }
}
