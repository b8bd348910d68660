package io.concord.server.http.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.concord.server.config.WarmUpSettings;
import io.concord.server.http.callers.WarmUpToken;
import io.concord.server.http.requests.FakeExchange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests when the warm-up ends, against a plain HTTP server. WarmUpIT tests its requests on a real node. */
class WarmUpTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(1);

    private final WarmUpToken token = new WarmUpToken();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create();
    private final InetSocketAddress address = freeAddress();
    private volatile CompletableFuture<Integer> status = CompletableFuture.completedFuture(204);
    private volatile String authorization = "";

    WarmUpTest() throws IOException {}

    @AfterEach
    void stop() {
        status.complete(503);
        server.stop(0);
    }

    @Test
    void it_is_over_after_its_last_request_and_then_its_token_is_revoked() throws IOException {
        listen();

        awaitOver(started(LONG, () -> true));

        assertThat(requests)
                .hasSize(WarmUp.REQUESTS)
                .containsOnly("PUT /v1/kv/warm-up", "GET /v1/kv/warm-up", "POST /v1/batch");
        assertThat(isTokenValid()).isFalse();
    }

    @Test
    void the_time_before_the_node_has_joined_does_not_count() throws IOException {
        listen();

        awaitOver(started(SHORT, () -> false));

        assertThat(requests).hasSize(WarmUp.REQUESTS);
    }

    @Test
    void a_request_without_an_answer_does_not_delay_readiness_and_keeps_its_token() throws IOException {
        status = new CompletableFuture<>();
        listen();

        awaitOver(started(SHORT, () -> !requests.isEmpty()));

        assertThat(isTokenValid()).isTrue();
        status.complete(204);
        await().until(() -> !isTokenValid());
        assertThat(requests).hasSize(1);
    }

    @Test
    void a_refusal_ends_it() throws IOException {
        status = CompletableFuture.completedFuture(503);
        listen();

        awaitOver(started(LONG, () -> true));

        assertThat(requests).hasSize(1);
        assertThat(isTokenValid()).isFalse();
    }

    @Test
    void it_waits_until_the_port_is_open() throws IOException {
        var attempts = new AtomicInteger();
        var warmUp = started(LONG, () -> attempts.incrementAndGet() < 0);
        await().until(() -> attempts.get() > 1);

        listen();

        awaitOver(warmUp);
        assertThat(requests).hasSize(WarmUp.REQUESTS);
    }

    @Test
    void it_is_over_at_once_if_it_is_switched_off() {
        var warmUp = new WarmUp(WarmUpSettings.OFF, token, () -> false);

        warmUp.start();

        assertThat(warmUp.isOver()).isTrue();
    }

    private WarmUp started(Duration timeMax, BooleanSupplier hasJoined) {
        var warmUp = new WarmUp(new WarmUpSettings(timeMax, Optional.of(address)), token, hasJoined);
        warmUp.start();
        return warmUp;
    }

    private static void awaitOver(WarmUp warmUp) {
        await().atMost(Duration.ofSeconds(20)).until(warmUp::isOver);
    }

    private boolean isTokenValid() {
        return token.admits(new FakeExchange("GET", WarmUpToken.ENTRY_PATH, new byte[0])
                .with("Authorization", authorization)
                .request());
    }

    private void listen() throws IOException {
        server.bind(address, 0);
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            exchange.sendResponseHeaders(status.join(), -1);
        }
    }

    private static InetSocketAddress freeAddress() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
        }
    }
}
