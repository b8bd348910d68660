package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.concord.core.protocol.Routes;
import io.concord.jcache.operation.Exceptions;
import io.concord.settings.ClientSettings;
import io.concord.settings.ClusterAddress;
import io.concord.settings.TransportSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests real requests to a host name that only the client's memory knows. */
class RoutingTest {
    private static final String HOST = "node.invalid";

    private final ClientThreads threads = new ClientThreads();
    private final Deque<AutoCloseable> open = new ArrayDeque<>(List.of(threads));
    private volatile boolean dnsAnswers = true;

    @AfterEach
    void close() throws Exception {
        for (var each : open) {
            each.close();
        }
    }

    @Test
    void a_plain_request_reaches_the_last_address_with_the_name_of_the_host() throws IOException {
        var endpoint = named(opened(SocketServer.start(new FakeStore())));

        assertThat(list(endpoint, Optional.empty()))
                .isEqualTo(new Answer.Responded('"' + endpoint.getAuthority() + '"'));
    }

    @Test
    void tls_verifies_the_name_of_the_host_and_not_its_address(@TempDir Path directory) throws Exception {
        var ofName = TestCertificates.make(directory, "dns:" + HOST).mutualContext();
        var ofAddress = TestCertificates.make(directory, "ip:127.0.0.1").mutualContext();
        var right = named(opened(SocketServer.startTls(new FakeStore(), ofName)));
        var wrong = named(opened(SocketServer.startTls(new FakeStore(), ofAddress)));

        assertThat(list(right, Optional.of(ofName))).isEqualTo(new Answer.Responded('"' + right.getAuthority() + '"'));
        assertThat(list(wrong, Optional.of(ofAddress)).toString()).contains("issued for another host name");
        assertThat(handshake(right, Optional.of(ofName), Optional.empty())).isTrue();
        assertThatIOException()
                .isThrownBy(() -> handshake(wrong, Optional.of(ofAddress), Optional.empty()))
                .withMessageContaining("matching " + HOST);
    }

    @Test
    void a_websocket_passes_the_configured_proxy_unless_that_refuses() throws IOException {
        var port = named(opened(SocketServer.start(new FakeStore()))).getPort();
        var server = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        var tunnel = opened(new Tunnel(
                target -> Optional.of(server).filter(any -> target.equals("allowed.invalid:80")),
                Duration.ofMinutes(1),
                threads.tunnels()));
        var proxy = tunnel.entrance().map(entrance -> InetSocketAddress.createUnresolved(HOST, entrance.getPort()));

        assertThat(handshake(URI.create("http://allowed.invalid"), Optional.empty(), proxy))
                .isTrue();
        assertThatIOException()
                .isThrownBy(() -> handshake(URI.create("http://other.invalid"), Optional.empty(), proxy))
                .withMessageContaining("403");
    }

    @Test
    void a_request_to_a_node_that_is_down_was_certainly_not_sent() throws IOException {
        var server = SocketServer.start(new FakeStore());
        var endpoint = URI.create(named(server).toString().replace("http:", "https:"));
        server.close();

        assertThat(list(endpoint, Optional.empty())).isInstanceOfSatisfying(Answer.NotServed.class, answer -> {
            assertThat(answer.maybeCarriedOut()).isFalse();
            assertThat(answer.toString()).contains("does not lead to a server");
        });
    }

    @Test
    void the_tunnel_leads_only_to_endpoints_and_ends_with_the_client() throws IOException {
        var other = opened(SocketServer.start(new FakeStore()));
        var endpoint = URI.create("https://" + HOST + ":1");
        var routing = duringOutage(endpoint, Optional.empty());
        var entrance = (InetSocketAddress) routing.select(endpoint).get(0).address();

        assertThat(entrance.getAddress().isLoopbackAddress()).isTrue();
        for (var target : List.of(named(other), other.address().endpoints().get(0))) {
            try (var socket = new Socket(entrance.getAddress(), entrance.getPort())) {
                var request = "CONNECT " + target.getAuthority() + " HTTP/1.1\r\n\r\n";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                assertThat(socket.getInputStream())
                        .asString(StandardCharsets.US_ASCII)
                        .startsWith("HTTP/1.1 403");
            }
        }
        routing.close();
        await().untilAsserted(() -> assertThatIOException()
                .isThrownBy(() -> new Socket(entrance.getAddress(), entrance.getPort()).close()));
    }

    @Test
    void a_configured_proxy_is_reached_at_its_last_address() {
        var endpoint = URI.create("https://elsewhere.invalid");

        var routing = duringOutage(endpoint, Optional.of(InetSocketAddress.createUnresolved(HOST, 3128)));

        assertThat(routing.select(endpoint).get(0).address())
                .isEqualTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 3128));
    }

    private Answer list(URI endpoint, Optional<SSLContext> tls) {
        var exchange = opened(
                new HttpExchange(TransportSettings.STANDARD, tls, duringOutage(endpoint, Optional.empty()), threads));
        return exchange.send(
                        endpoint, Optional.empty(), Request.get("a list", Routes.KV), TimeUnit.MINUTES.toNanos(1), 0)
                .join();
    }

    /** Opens a WebSocket, and returns whether it takes single requests. */
    private boolean handshake(URI endpoint, Optional<SSLContext> tls, Optional<InetSocketAddress> proxy)
            throws IOException {
        try (var socket = new Socket()) {
            return new Handshake(duringOutage(endpoint, proxy), tls)
                    .open(socket, endpoint, Optional.empty())
                    .takesSingleRequests();
        }
    }

    private Routing duringOutage(URI endpoint, Optional<InetSocketAddress> proxy) {
        var environment = new TransportEnvironment(
                System::nanoTime, threads.timer(), () -> 0.5, Runnable::run, Runnable::run, Exceptions::of);
        var plain = ClientSettings.of(new ClusterAddress(List.of(endpoint)));
        var settings = new ClientSettings(
                plain.address(),
                plain.token(),
                plain.tls(),
                plain.transport(),
                plain.values(),
                plain.near(),
                proxy,
                false,
                Map.of(),
                Optional.empty());
        var routing = opened(new Routing(settings, this::resolve, environment, threads.tunnels()));
        dnsAnswers = true;
        routing.lookUp(endpoint).join();
        dnsAnswers = false;
        routing.lookUp(endpoint).join();
        return routing;
    }

    private InetAddress resolve(String host) throws UnknownHostException {
        if (!dnsAnswers || !host.equals(HOST)) {
            throw new UnknownHostException(host);
        }
        return InetAddress.getLoopbackAddress();
    }

    private static URI named(SocketServer server) {
        return URI.create(server.address().endpoints().get(0).toString().replace("127.0.0.1", HOST));
    }

    private <T extends AutoCloseable> T opened(T each) {
        open.push(each);
        return each;
    }
}
