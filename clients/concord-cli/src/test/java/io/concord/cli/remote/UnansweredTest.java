package io.concord.cli.remote;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.dev.keys.TestCertificates;
import io.concord.embedded.EmbeddedConcord;
import io.concord.transport.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class UnansweredTest {
    private static RemoteCluster cluster(URI endpoint) {
        return new RemoteCluster(
                new Access(List.of(endpoint), Optional.empty(), Optional.empty(), Duration.ofSeconds(2)));
    }

    @Test
    void an_untrusted_certificate_is_unavailable_and_the_message_says_what_to_do() throws Exception {
        var stranger = new TestCertificates("another authority").client("CN=n1");
        try (var endpoints = new FakeEndpoints()) {
            var node = endpoints.open(stranger, exchange -> FakeEndpoints.answer(exchange, 200, "{}"));
            var cluster = cluster(node);
            // The first TLS connection of a JVM may take longer than the timeout of the cluster.
            assertThatThrownBy(() -> cluster.sendOnce(node, Request.get("/v1/x"), Duration.ofMinutes(1)))
                    .hasMessageContaining("is not trusted by this client");

            assertThatThrownBy(() -> cluster.send(Request.put("/v1/x")))
                    .hasMessageContainingAll("certificate", "is not trusted by this client", "--ca-file")
                    .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                    .extracting(CommandFailure::exitCode)
                    .isEqualTo(ExitCodes.UNAVAILABLE);
        }
    }

    @Test
    void a_mismatch_of_tls_at_every_endpoint_does_not_wait_for_the_timeout() throws Exception {
        try (var store = EmbeddedConcord.builder().start();
                var endpoints = new FakeEndpoints()) {
            var plain = URI.create(store.endpoint().replace("http:", "https:"));
            var untrusted = endpoints.open(new TestCertificates("authority").client("CN=n1"), HttpExchange::close);
            var encrypted = URI.create("http://127.0.0.1:" + untrusted.getPort());
            var access = new Access(
                    List.of(plain, untrusted, encrypted), Optional.empty(), Optional.empty(), Duration.ofMinutes(1));

            assertThatThrownBy(() -> new RemoteCluster(access).send(Request.get("/v1/x")))
                    .hasMessageContainingAll("nothing has happened", "does not use TLS", "not trusted", "requires TLS")
                    .hasMessageNotContaining("within");
        }
    }

    @Test
    void an_endpoint_that_may_still_start_gets_the_whole_timeout() throws Exception {
        try (var store = EmbeddedConcord.builder().start()) {
            var asked = List.of(URI.create(store.endpoint().replace("http:", "https:")), FakeEndpoints.closedPort());
            var access = new Access(asked, Optional.empty(), Optional.empty(), Duration.ofSeconds(2));

            assertThatThrownBy(() -> new RemoteCluster(access).send(Request.get("/v1/x")))
                    .hasMessageContaining("within 2 s");
        }
    }

    @Test
    void https_to_a_port_without_tls_is_unavailable() throws Exception {
        try (var socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var plain = new Thread(() -> refuseAll(socket));
            plain.start();
            var cluster = cluster(URI.create("https://127.0.0.1:" + socket.getLocalPort()));

            assertThatThrownBy(() -> cluster.send(Request.put("/v1/x")))
                    .hasMessageContaining("it does not use TLS")
                    .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                    .extracting(CommandFailure::exitCode)
                    .isEqualTo(ExitCodes.UNAVAILABLE);
        }
    }

    @Test
    void http_to_a_port_with_tls_is_unavailable() throws Exception {
        try (var endpoints = new FakeEndpoints()) {
            var node = endpoints.open(
                    new TestCertificates("authority").client("CN=n1"),
                    exchange -> FakeEndpoints.answer(exchange, 200, "{}"));
            var plain = URI.create("http://127.0.0.1:" + node.getPort());

            assertThatThrownBy(() -> cluster(plain).send(Request.put("/v1/x")))
                    .hasMessageContaining("it requires TLS; use https://")
                    .asInstanceOf(InstanceOfAssertFactories.type(CommandFailure.class))
                    .extracting(CommandFailure::exitCode)
                    .isEqualTo(ExitCodes.UNAVAILABLE);
        }
    }

    /** Answers like a server without TLS, until its socket is closed. */
    private static void refuseAll(ServerSocket socket) {
        while (!socket.isClosed()) {
            try (var connection = socket.accept()) {
                connection.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.UTF_8));
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // The client has closed the connection, or the test has ended.
            }
        }
    }
}
