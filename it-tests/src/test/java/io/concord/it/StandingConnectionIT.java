package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.cache.cluster.Exceptions;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.protocol.batch.ConnectionAnswer;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.core.protocol.batch.SingleRequest;
import io.concord.it.cache.LossyProxy;
import io.concord.transport.HttpStoreConnection;
import io.concord.transport.Request;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the client's standing connections. They pass a proxy that counts the handshakes. */
@OnBothHosts
@Tag("wide")
class StandingConnectionIT extends StandingClients {
    private static final String LOCK = "/v1/locks/standing";
    private static final int NEVER = Integer.MAX_VALUE;

    private final Map<String, LossyProxy> proxies = new HashMap<>();

    StandingConnectionIT(Host host) throws IOException {
        super(host);
        for (var node : List.of("n1", "n2")) {
            proxies.put(node, LossyProxy.open(host.endpoint(node).getPort(), NEVER, 1));
        }
    }

    @AfterEach
    void close() throws IOException {
        for (var proxy : proxies.values()) {
            proxy.close();
        }
    }

    @Override
    URI endpoint(String node) {
        return URI.create(
                "http://127.0.0.1:" + Objects.requireNonNull(proxies.get(node)).port());
    }

    @Override
    double handshakes(String node) {
        return Objects.requireNonNull(proxies.get(node)).upgrades();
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
                .header("Authorization", "Bearer " + host.token("alice", TokenGroup.WRITER, TIMEOUT))
                .subprotocols(SingleRequest.SUBPROTOCOL)
                .buildAsync(URI.create("ws://" + host.endpoint("n1").getAuthority() + Routes.CONNECTION), listener)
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
    void a_client_opens_no_connection_if_the_setting_is_false() throws IOException {
        var before = handshakes("n2");
        try (var client = HttpStoreConnection.open(settings(List.of("n2"), minted("alice"), false), Exceptions::of)) {
            for (int i = 0; i < 50; i++) {
                increment(client);
            }
        }

        assertThat(handshakes("n2")).isEqualTo(before);
    }

    /** Returns a token that Concord issues. */
    private String made(String name) throws IOException {
        var body = "{\"name\":\"" + name + "\",\"groups\":[\"concord-writer\"],\"lifetime\":\"1h\"}";
        return Client.json(host.client("n1", TokenGroup.ADMIN).sendJson("POST", "/v1/tokens", body))
                .getString("token");
    }

    /** Returns the failure's message, or the outcome without the store's revision: entries of other tests expire at any time. */
    private static String result(CompletionStage<Reply> reply) {
        try {
            return outcome(reply).toString().replaceFirst("revision=\\d+", "");
        } catch (CompletionException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
