package io.concord.server.http.callers;

import static io.concord.server.config.TestSettings.DEFAULTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.concord.server.config.AccessSettings;
import io.concord.server.config.ProviderKey;
import io.concord.server.config.ProviderRules;
import io.concord.server.provider.ProviderKeys;
import io.concord.server.service.Caller;
import io.concord.server.token.TokenRefusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens of an identity provider in an operator's own server, where Concord verifies their signatures. */
class SignedTokensTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String ISSUER = "https://login.example.com";

    private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("first").generate();

    private final List<ProviderKeys> owners = new ArrayList<>();
    private final Path data;

    SignedTokensTest(@TempDir Path data) throws JOSEException {
        this.data = data;
    }

    @AfterEach
    void close() {
        owners.forEach(ProviderKeys::close);
    }

    @Test
    void the_key_may_have_every_format_of_microprofile_jwt(@TempDir Path directory) throws Exception {
        var jwk = key.toPublicJWK().toJSONString();
        var pem = "-----BEGIN PUBLIC KEY-----\r\n"
                + Base64.encode(key.toPublicKey().getEncoded()) + "\r\n-----END PUBLIC KEY-----\r\n";
        var file = directory.resolve("key");

        for (var text : List.of(
                pem, jwk, new JWKSet(key).toString(), Base64URL.encode(jwk).toString())) {
            Files.writeString(file, text);
            for (var source : List.of(
                    new ProviderKey(text, false),
                    new ProviderKey(file.toString(), true),
                    new ProviderKey(file.toUri().toString(), true))) {
                assertThat(caller(tokens(source), sign(key, claims())).author().subject())
                        .isEqualTo("alice");
            }
        }
    }

    @Test
    void a_token_is_refused_for_its_signature_and_for_each_wrong_claim() throws Exception {
        var tokens = tokens(new ProviderKey(key.toPublicJWK().toJSONString(), false));
        var valid = sign(key, claims()).split("\\.", -1);
        var otherClaims = sign(key, claims().subject("root")).split("\\.", -1)[1];

        for (var token : List.of(
                sign(new ECKeyGenerator(Curve.P_256).keyID("first").generate(), claims()),
                valid[0] + "." + otherClaims + "." + valid[2],
                valid[0] + "." + valid[1] + ".",
                Base64URL.encode("{\"alg\":\"none\"}") + "." + valid[1] + ".",
                sign(key, claims().subject(null)),
                sign(key, claims().issuer("https://other.example.com")),
                sign(key, claims().audience("shop")),
                sign(key, claims().claim("exp", NOW.getEpochSecond() - 60)))) {
            assertThatThrownBy(() -> caller(tokens, token)).isInstanceOf(TokenRefusal.class);
        }
    }

    @Test
    void a_new_key_of_the_provider_is_fetched_when_a_token_names_it() throws Exception {
        var published = new AtomicReference<>(new JWKSet(key));
        var provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(String.valueOf(published.get()).getBytes(StandardCharsets.UTF_8));
            }
        });
        provider.start();
        try {
            var tokens = tokens(
                    new ProviderKey("http://localhost:" + provider.getAddress().getPort() + "/", true));
            await().atMost(PATIENCE).until(() -> !owners.get(0).current().isEmpty());
            caller(tokens, sign(key, claims()));
            var next = new ECKeyGenerator(Curve.P_256).keyID("second").generate();
            published.set(new JWKSet(next));

            // A request waits only briefly for the read.
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(caller(tokens, sign(next, claims()))
                                    .identity()
                                    .groups())
                            .containsExactly("staff"));
            assertThatThrownBy(() -> caller(tokens, sign(key, claims())))
                    .isInstanceOf(TokenRefusal.class)
                    .hasMessageContaining("has its key id");
        } finally {
            provider.stop(0);
        }
    }

    @Test
    void only_a_token_of_the_provider_is_told_the_expected_issuer() throws Exception {
        var tokens = tokens(new ProviderKey(key.toPublicJWK().toJSONString(), false));
        var stranger = new ECKeyGenerator(Curve.P_256).generate();

        assertThatThrownBy(() -> caller(tokens, sign(key, claims().issuer("other"))))
                .hasMessageContaining(ISSUER);
        assertThatThrownBy(() -> caller(tokens, sign(stranger, claims().issuer("other"))))
                .hasMessageContainingAll("mp.jwt.verify.issuer", "signature does not match")
                .hasMessageNotContaining(ISSUER);
    }

    @Test
    void unreadable_keys_are_the_reason_also_past_the_limit_of_reads(@TempDir Path directory) {
        var tokens = tokens(new ProviderKey(directory.resolve("private-place").toString(), true));

        for (int attempt = 0; attempt < 4; attempt++) {
            assertThatThrownBy(() -> caller(tokens, sign(key, claims())))
                    .hasMessageContaining("the file is missing")
                    .hasMessageNotContaining("private-place");
        }
    }

    @Test
    void text_that_is_no_key_is_named() {
        assertThatThrownBy(() -> new ProviderKey("secret", false).read())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("PEM, JWK or JWKS");
    }

    private SignedTokens tokens(ProviderKey source) {
        var keys = new ProviderKeys(source, data, () -> NOW);
        owners.add(keys);
        keys.start(Duration.ofDays(1));
        var standard = DEFAULTS.access();
        var rules = new ProviderRules(ISSUER, Set.of("concord"), "ES256", Duration.ofDays(1), Duration.ZERO);
        return new SignedTokens(
                new AccessSettings(
                        true,
                        true,
                        rules,
                        standard.clockSkew(),
                        Optional.empty(),
                        standard.metrics(),
                        standard.openapi()),
                Optional.of(keys));
    }

    private static Caller caller(SignedTokens tokens, String token) {
        return tokens.verify(token, NOW).caller();
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience("concord")
                .subject("alice")
                .claim("groups", List.of("staff"))
                .claim("exp", NOW.getEpochSecond() + 60);
    }

    private static String sign(ECKey signer, JWTClaimsSet.Builder claims) throws JOSEException {
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .keyID(signer.getKeyID())
                        .build(),
                claims.build());
        token.sign(new ECDSASigner(signer));
        return token.serialize();
    }
}
