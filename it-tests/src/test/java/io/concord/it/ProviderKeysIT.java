package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The identity provider changes its keys, is silent, and fails. Every way in must answer alike, on both kinds of server. */
@BesideSharedCluster
class ProviderKeysIT {
    private static final String ISSUER = "https://login.example/";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int SILENT = 0;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final RSAKey removed = key("removed");
    private final RSAKey kept = key("kept");
    private final RSAKey unknown = key("unknown");
    private final HttpServer provider =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<HttpExchange> unanswered = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();
    private volatile JWKSet published = new JWKSet(List.of(removed, kept));
    private volatile int providerStatus = 200;
    private String endpoint = "";

    ProviderKeysIT() throws IOException, JOSEException {
        provider.createContext("/", this::answer);
        provider.start();
    }

    @AfterEach
    void stop() {
        provider.stop(0);
    }

    @Test
    @Tag("wide")
    void concords_server_follows_the_keys_and_keeps_them_through_an_outage_and_a_restart() throws Exception {
        var options = Clusters.OPTIONS;
        for (var setting : settings().entrySet()) {
            options = options.withEnvironment(
                    setting.getKey().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), setting.getValue());
        }
        try (var cluster = Clusters.of(1, "provider-keys", options)) {
            cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
            endpoint = cluster.endpoint("n1").toString();
            removeKey();
            fallSilent();
            answerWithErrors();

            cluster.kill("n1");
            cluster.start("n1");
            cluster.awaitReady(Clusters.START_TIMEOUT);
            recover();
        }
    }

    @Test
    @Tag("long")
    void an_operators_own_server_follows_and_keeps_them_alike() throws Exception {
        var root = Clusters.emptied("provider-keys-own");
        var node = new FreePorts().nodes(1).get(0);
        try (var programs = new StandIns(root.resolve("programs"));
                var server = new OwnServer(node, root.resolve("n1"), new OperatorShell(root, programs))) {
            server.start(server.installAlone(settings()));
            server.awaitStatus("/concord/health/ready", 200);
            endpoint = node.endpoint() + "/concord";
            removeKey();
            fallSilent();
            answerWithErrors();
            recover();
        }
    }

    /** No token makes the node read the keys here. */
    private void removeKey() throws Exception {
        var token = token(removed);
        assertEveryWay(removed, 200);
        var watch = http.send(request(endpoint + "/v1/watch?prefix=a", "Bearer " + token), BodyHandlers.ofLines());
        assertThat(watch.statusCode()).isEqualTo(200);
        try (var open = new RawConnection(http, endpoint, token)) {
            assertThat(open.read()).isEqualTo(200);

            published = new JWKSet(kept);

            await().atMost(TIMEOUT).until(() -> open.read() == 401);
        }
        assertThat(CompletableFuture.supplyAsync(() -> watch.body().count())).succeedsWithin(TIMEOUT);
        assertThat(List.of(bearer(token), basic(token), connection(token))).containsOnly(401);
        assertEveryWay(removed, 401);
    }

    /** Open Liberty has not seen the kept key yet, so its own fetch would never end. */
    private void fallSilent() throws Exception {
        providerStatus = SILENT;
        await().atMost(TIMEOUT).until(() -> !unanswered.isEmpty());

        assertEveryWay(unknown, 401);
        assertEveryWay(kept, 200);
        await("the timeout of the read").atMost(TIMEOUT).until(() -> unanswered.size() > 1);
    }

    private void answerWithErrors() throws Exception {
        try (var open = new RawConnection(http, endpoint, token(kept))) {
            providerStatus = 503;
            int before = reads.get();
            unanswered.forEach(HttpExchange::close);
            await().atMost(TIMEOUT).until(() -> reads.get() > before + 1);

            assertThat(open.read()).isEqualTo(200);
        }
        assertEveryWay(kept, 200);
        assertThat(http.send(metrics(token(kept)), BodyHandlers.ofString()).body())
                .containsPattern("concord_provider_keys_age_seconds\\S* [1-9][0-9]+\\.");
        assertThat(new Shell(Map.of())
                        .concord("doctor", "--token", token(kept), "--endpoint", endpoint)
                        .out())
                .containsPattern("provider-keys +n1 read [0-9]+ (s|min) ago");
    }

    /** The provider returns with another key under the same id. */
    private void recover() throws Exception {
        assertEveryWay(kept, 200);
        assertEveryWay(removed, 401);
        var next = key(kept.getKeyID());

        published = new JWKSet(next);
        providerStatus = 200;

        await().atMost(TIMEOUT).until(() -> bearer(token(next)) == 200);
        assertEveryWay(next, 200);
        assertEveryWay(kept, 401);
    }

    /** Each way gets a new token, which no cache knows. */
    private void assertEveryWay(RSAKey key, int status) throws Exception {
        assertThat(List.of(status(metrics(token(key))), bearer(token(key)), basic(token(key)), connection(token(key))))
                .as("metrics, Bearer, Basic and connection with the key '%s'", key.getKeyID())
                .containsOnly(status);
    }

    private int bearer(String token) throws Exception {
        return status(request(endpoint + SelfIT.SELF, "Bearer " + token));
    }

    private int basic(String token) throws Exception {
        var credentials = Base64.getEncoder().encodeToString(("shop:" + token).getBytes(StandardCharsets.UTF_8));
        return status(request(endpoint + "/v1/config-server/shop/default", "Basic " + credentials));
    }

    private int connection(String token) {
        try (var connection = new RawConnection(http, endpoint, token)) {
            return connection.read();
        } catch (CompletionException e) {
            if (e.getCause() instanceof WebSocketHandshakeException refused) {
                return refused.getResponse().statusCode();
            }
            throw e;
        }
    }

    private HttpRequest metrics(String token) {
        return request(endpoint.replace("/concord", "") + "/metrics", "Bearer " + token);
    }

    private int status(HttpRequest request) throws Exception {
        return http.send(request, BodyHandlers.discarding()).statusCode();
    }

    private static HttpRequest request(String uri, String authorization) {
        return HttpRequest.newBuilder(URI.create(uri))
                .header("Authorization", authorization)
                .timeout(TIMEOUT)
                .build();
    }

    private void answer(HttpExchange exchange) throws IOException {
        reads.incrementAndGet();
        int status = providerStatus;
        if (status == SILENT) {
            unanswered.add(exchange);
            return;
        }
        try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody()
                    .write((status == 200 ? published.toString() : "down").getBytes(StandardCharsets.UTF_8));
        }
    }

    private Map<String, String> settings() {
        return Map.of(
                "mp.jwt.verify.issuer",
                ISSUER,
                "mp.jwt.verify.audiences",
                "concord",
                "mp.jwt.verify.publickey.location",
                "http://localhost:" + provider.getAddress().getPort() + "/keys",
                "concord.auth.keys-refresh-seconds",
                "1");
    }

    private static RSAKey key(String id) throws JOSEException {
        return new RSAKeyGenerator(2048).keyID(id).generate();
    }

    private static String token(RSAKey key) throws JOSEException {
        var claims = new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience("concord")
                .subject("shop")
                .jwtID(UUID.randomUUID().toString())
                .claim("groups", List.of("concord-admin"))
                .claim("exp", Instant.now().getEpochSecond() + 600);
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(), claims.build());
        token.sign(new RSASSASigner(key));
        return token.serialize();
    }
}
