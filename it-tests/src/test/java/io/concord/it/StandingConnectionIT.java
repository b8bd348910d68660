package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.protocol.batch.ConnectionAnswer;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.core.protocol.batch.SingleRequest;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.operation.Exceptions;
import io.concord.jcache.settings.ClientSettings;
import io.concord.jcache.transport.HttpStoreConnection;
import io.concord.jcache.transport.Request;
import io.concord.jcache.transport.StoreConnection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client's standing connections to real nodes. Runs late, because it kills a node. */
@Order(Integer.MAX_VALUE)
@ExtendWith(SharedCluster.class)
class StandingConnectionIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Longer than the time after which the server closes a connection that is silent during a request. */
    private static final Duration SILENCE = Duration.ofSeconds(45);

    private static final String LOCK = "/v1/locks/standing";

    private final LocalCluster cluster;

    @TempDir
    private Path directory = Path.of("");

    StandingConnectionIT(LocalCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void operations_have_the_same_outcomes_over_a_connection_and_by_http() throws IOException {
        var text = name("text");
        var reads = List.<BatchOperation.Read>of(
                new BatchOperation.Get(text, false),
                new BatchOperation.Get(name("none"), false),
                new BatchOperation.Contains(text, true),
                new BatchOperation.Get(new EntryName(new Namespace("none"), text.key()), false));
        var refused = List.<DataOperation.Change>of(
                new DataOperation.Increment(text, 1, 0, Expiry.never()), put(text, new byte[1], Precondition.absent()));
        try (var standing = connected("n1", minted("alice"));
                var http = HttpStoreConnection.open(settings(List.of("n1"), minted("alice"), false), Exceptions::of)) {
            outcome(standing.write(put(text, new byte[] {'a'}, Precondition.none())));

            for (var read : reads) {
                assertThat(result(standing.read(read))).isEqualTo(result(http.read(read)));
            }
            for (var change : refused) {
                assertThat(result(standing.write(change))).isEqualTo(result(http.write(change)));
            }
        }
    }

    @Test
    void a_lock_and_what_it_protects_are_the_same_over_a_connection_and_by_http() throws IOException {
        try (var standing = connected("n1", minted("alice"));
                var http = HttpStoreConnection.open(settings(List.of("n2"), minted("bob"), false), Exceptions::of)) {
            var token = lockToken(standing.send(Request.post("the lock", LOCK)).join());
            assertThatThrownBy(() -> http.send(Request.post("the lock", LOCK)).join())
                    .hasMessageContaining("'alice' holds the lock 'standing'");
            var waiting = http.send(
                    Request.post("the lock", LOCK).with("wait", TIMEOUT).heldFor(TIMEOUT));

            assertThat(standing.send(transaction(token)).join()).contains("\"succeeded\":true");
            assertThat(http.send(transaction(token)).join()).contains("\"succeeded\":true");
            assertThat(standing.send(release(token)).join()).isEqualTo("1");
            assertThatThrownBy(() -> standing.send(transaction(token)).join())
                    .hasMessageContaining("the token " + token + " of 'locks/standing' is not valid any more");

            var next = lockToken(waiting.join());
            assertThat(next).isGreaterThan(token);
            assertThat(standing.send(release(token)).join()).isEqualTo("0");
            assertThat(standing.send(release(next)).join()).isEqualTo("1");
        }
    }

    private static long lockToken(String held) {
        return Long.parseLong(held.replaceAll("\\D*(\\d+).*", "$1"));
    }

    /** Returns a transaction that needs the lock. */
    private static Request transaction(long token) {
        return Request.post("the transaction", Routes.TRANSACTIONS)
                .withHeader(Headers.FENCE, "standing;" + token)
                .withBody("application/json", "{\"then\":[{\"op\":\"increment\",\"key\":\"standing\"}]}");
    }

    private static Request release(long token) {
        return Request.delete("the lock", LOCK).with("token", token);
    }

    /** Otherwise the client would send all single requests by HTTP, and no other test would notice. */
    @Test
    void a_handshake_shows_that_the_connection_supports_single_requests() {
        var socket = socket(new WebSocket.Listener() {});

        assertThat(socket.getSubprotocol()).isEqualTo(SingleRequest.SUBPROTOCOL);
        socket.abort();
    }

    /** The node sends a further ping only if the container has passed on the pong. Without that, answers would just be slower. */
    @Test
    void the_node_receives_pongs_also_between_the_frames_of_a_request() {
        var pings = new AtomicInteger();
        var statuses = new LinkedBlockingQueue<Integer>();
        var socket = socket(new WebSocket.Listener() {
            @Override
            public @Nullable CompletionStage<?> onPing(WebSocket from, ByteBuffer data) {
                pings.incrementAndGet();
                from.request(1);
                return null;
            }

            @Override
            public @Nullable CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
                var message = new byte[data.remaining()];
                data.get(message);
                statuses.add(ConnectionAnswer.decode(message).status());
                from.request(1);
                return null;
            }
        });
        var batch = BatchCodec.encode(new BatchRequest(List.of(new BatchOperation.Get(name("absent"), false))));
        var request = new ConnectionRequest(1, 0, 0, "", ByteBuffer.wrap(batch)).encode();

        try {
            await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
                socket.sendBinary(ByteBuffer.wrap(request, 0, 10), false).join();
                // Fails if the JDK answers a ping at the same time.
                socket.sendPong(ByteBuffer.allocate(Long.BYTES))
                        .exceptionally(busy -> socket)
                        .join();
                socket.sendBinary(ByteBuffer.wrap(request, 10, request.length - 10), true)
                        .join();
                assertThat(statuses.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(200);
                return pings.get() > 2;
            });
        } finally {
            socket.abort();
        }
    }

    private WebSocket socket(WebSocket.Listener listener) {
        return HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .header("Authorization", "Bearer " + cluster.tokens().mint("alice", TokenGroup.WRITER, TIMEOUT))
                .subprotocols(SingleRequest.SUBPROTOCOL)
                .buildAsync(URI.create("ws://" + cluster.endpoint("n1").getAuthority() + Routes.CONNECTION), listener)
                .join();
    }

    @Test
    void large_values_pass_in_both_directions_beside_small_ones() throws IOException {
        try (var client = connected("n2", minted("alice"))) {
            var values = IntStream.range(0, 20)
                    .mapToObj(i -> {
                        var value = new byte[400_000];
                        value[value.length - 1] = (byte) i;
                        return value;
                    })
                    .toList();
            for (int i = 0; i < values.size(); i++) {
                outcome(client.write(put(name("large" + i), values.get(i), Precondition.none())));
            }

            var answers = IntStream.range(0, values.size())
                    .mapToObj(i -> client.read(new BatchOperation.Get(name("large" + i), false)))
                    .toList();
            increment(client);

            for (int i = 0; i < values.size(); i++) {
                var found = (DataOutcome.Found) outcome(answers.get(i));
                assertThat(found.entry().orElseThrow().value().toByteArray()).isEqualTo(values.get(i));
            }
            for (int i = 0; i < values.size(); i++) {
                outcome(client.write(new DataOperation.Delete(name("large" + i), Precondition.none(), false)));
            }
        }
    }

    @Test
    void a_revoked_token_is_refused_at_once() throws IOException {
        var claims = cluster.tokens()
                .claims("mallory", TokenGroup.WRITER, Duration.ofHours(1))
                .with("jti", "standing");
        try (var client = connected("n1", token(cluster.tokens().sign(claims)))) {
            var revoked = SharedCluster.client(cluster, "n3", TokenGroup.ADMIN)
                    .sendJson("POST", "/v1/tokens/revocations", "{\"tokenId\": \"standing\"}");
            assertThat(revoked.statusCode()).isEqualTo(201);

            assertThatThrownBy(() -> increment(client))
                    .hasCauseInstanceOf(RefusedException.class)
                    .hasMessageContaining("revoked");
        }
    }

    /** A node verifies Concord's own tokens itself, so the client can send a new one on its connection. */
    @Test
    void a_new_token_of_concord_is_used_on_the_same_connection() throws IOException {
        var file = token(made("first"));
        try (var client = connected("n1", file)) {
            var handshakes = handshakes("n1");

            Files.writeString(file, made("second"));

            await().atMost(TIMEOUT).until(() -> author(client).equals("second"));
            assertThat(handshakes("n1")).isEqualTo(handshakes);
        }
    }

    @Test
    void a_new_token_of_the_provider_opens_a_new_connection() throws IOException {
        var file = minted("alice");
        try (var client = connected("n1", file)) {
            var handshakes = handshakes("n1");

            Files.writeString(file, cluster.tokens().mint("bob", TokenGroup.WRITER, Duration.ofHours(1)));

            await().atMost(TIMEOUT).until(() -> author(client).equals("bob"));
            await().atMost(TIMEOUT).until(() -> {
                assertThat(author(client)).isEqualTo("bob");
                return handshakes("n1") > handshakes;
            });
        }
    }

    @Test
    void after_a_node_was_killed_the_next_one_is_used_and_no_write_is_applied_twice() throws IOException {
        var all = List.of("n1", "n2", "n3");
        var leader = Clusters.leader(cluster, all, TIMEOUT);
        var others = all.stream().filter(id -> !id.equals(leader)).toList();
        try (var client = connected(leader, settings(all, minted("alice"), true))) {
            var before = increment(client);

            cluster.kill(leader);

            for (int i = 1; i <= 200; i++) {
                assertThat(increment(client)).isEqualTo(before + i);
            }
            await().atMost(TIMEOUT).until(() -> {
                increment(client);
                return standing(others.get(0)) + standing(others.get(1)) > 0;
            });
        }
    }

    @Test
    void a_client_opens_no_connection_if_the_setting_is_false() throws IOException {
        var before = handshakes("n2");
        try (var client = HttpStoreConnection.open(settings(List.of("n2"), minted("alice"), false), Exceptions::of)) {
            for (int i = 0; i < 50; i++) {
                increment(client);
            }
        }

        assertThat(handshakes("n2")).isEqualTo(before);
    }

    @Test
    @Tag("long")
    void an_idle_connection_stays_open() throws IOException {
        try (var client = connected("n1", minted("alice"))) {
            var handshakes = handshakes("n1");

            await().during(SILENCE).atMost(SILENCE.plus(TIMEOUT)).until(() -> standing("n1") > 0);

            increment(client);
            assertThat(handshakes("n1")).isEqualTo(handshakes);
        }
    }

    /** Returns a client of one node whose connection stands. */
    private HttpStoreConnection connected(String node, Path token) throws IOException {
        return connected(node, settings(List.of(node), token, true));
    }

    private HttpStoreConnection connected(String node, ClientSettings settings) throws IOException {
        var before = handshakes(node);
        var client = HttpStoreConnection.open(settings, Exceptions::of);
        await().atMost(TIMEOUT).until(() -> {
            increment(client);
            return handshakes(node) > before;
        });
        return client;
    }

    private ClientSettings settings(List<String> nodes, Path token, boolean standing) {
        var properties = new Properties();
        properties.setProperty(
                "concord.client.endpoints",
                nodes.stream().map(node -> cluster.endpoint(node).toString()).collect(Collectors.joining(",")));
        properties.setProperty("concord.client.token-file", token.toString());
        properties.setProperty("concord.client.standing-connection", Boolean.toString(standing));
        // Longer than the failover from a killed leader takes on a busy machine.
        properties.setProperty("concord.client.timeout-millis", "30000");
        return ClientSettings.read(
                ClientSettings.DEFAULT_URI, properties, getClass().getClassLoader());
    }

    private Path minted(String subject) throws IOException {
        return token(cluster.tokens().mint(subject, TokenGroup.WRITER, Duration.ofHours(1)));
    }

    private Path token(String token) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "token", ""), token);
    }

    /** Returns a token that Concord issues. */
    private String made(String name) throws IOException {
        var body = "{\"name\":\"" + name + "\",\"groups\":[\"concord-writer\"],\"lifetime\":\"1h\"}";
        return Client.json(SharedCluster.client(cluster, "n1", TokenGroup.ADMIN).sendJson("POST", "/v1/tokens", body))
                .getString("token");
    }

    /** Returns how many standing connections a node has opened since its start. */
    private double handshakes(String node) throws IOException {
        return scrape(node).samples("concord_requests_total").stream()
                .filter(sample -> "connect".equals(sample.labels().get("operation"))
                        && "ok".equals(sample.labels().get("result")))
                .mapToDouble(Scrape.Sample::value)
                .sum();
    }

    private double standing(String node) throws IOException {
        return scrape(node).samples("concord_connections").get(0).value();
    }

    private Scrape scrape(String node) throws IOException {
        var scrape = new Scrape();
        scrape.add(Client.text(
                SharedCluster.client(cluster, node, TokenGroup.READER).send("GET", "/metrics", null)));
        return scrape;
    }

    private static EntryName name(String key) {
        return new EntryName(Namespace.DEFAULT, new Key("standing/" + key));
    }

    private static DataOperation.Change put(EntryName at, byte[] value, Precondition precondition) {
        return new DataOperation.Put(
                at, Value.of(value, "application/octet-stream"), precondition, Expiry.never(), false);
    }

    private static long increment(StoreConnection client) {
        var reply = client.write(new DataOperation.Increment(name("counter"), 1, 0, Expiry.never()));
        return ((DataOutcome.Incremented) outcome(reply)).value();
    }

    /** Writes an entry and returns who the server says has written it. */
    private static String author(StoreConnection client) {
        increment(client);
        var found = (DataOutcome.Found) outcome(client.read(new BatchOperation.Get(name("counter"), false)));
        return found.entry().orElseThrow().author().subject();
    }

    private static Outcome outcome(CompletionStage<Reply> reply) {
        return reply.toCompletableFuture().join().outcome();
    }

    /** Returns the outcome as text, or the message of the failure. */
    private static String result(CompletionStage<Reply> reply) {
        try {
            return outcome(reply).toString();
        } catch (CompletionException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
