package io.concord.server.http.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.server.http.callers.WarmUpToken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A warm-up that fails or hangs must not keep a node from becoming ready. */
class WarmUpTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void a_failed_request_ends_the_delay() throws IOException {
        try (var server = server();
                var warmUp = started(server, Duration.ofHours(1))) {
            assertThat(warmUp.delaysReadiness()).isTrue();

            server.accept().close();

            await().atMost(PATIENCE).until(() -> !warmUp.delaysReadiness());
        }
    }

    @Test
    void a_request_without_an_answer_delays_no_longer_than_the_limit() throws IOException {
        try (var server = server();
                var warmUp = started(server, Duration.ofMillis(1))) {
            await().atMost(Duration.ofSeconds(50)).until(() -> !warmUp.delaysReadiness());
        }
    }

    private static ServerSocket server() throws IOException {
        var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        server.setSoTimeout((int) PATIENCE.toMillis());
        return server;
    }

    private static WarmUp started(ServerSocket server, Duration delayMax) {
        var warmUp = new WarmUp(delayMax);
        warmUp.start(
                Optional.of(new OwnPort("*", server.getLocalPort(), Optional.empty())), new WarmUpToken(), () -> true);
        return warmUp;
    }
}
