package io.concord.transport.websocket;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.core.protocol.client.EndpointAddress;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Opens a WebSocket (RFC 6455 §4.1) on the same route and with the same TLS as HTTP requests. */
public final class Handshake {
    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final String PROTOCOL = "Sec-WebSocket-Protocol";
    private static final int KEY_BYTES = 16;

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final ProxySelector proxies;
    private final Optional<SSLContext> tls;
    private final Duration timeout;

    /** The streams of an open WebSocket, and its subprotocol, which may be empty. */
    public record Opened(InputStream in, OutputStream out, String subprotocol) {}

    /** @param tls empty for the JDK's default context */
    public Handshake(ProxySelector proxies, Optional<SSLContext> tls, Duration timeout) {
        this.proxies = proxies;
        this.tls = tls;
        this.timeout = timeout;
    }

    /** Returns the time after which the caller of {@link #open} must close the socket. */
    public Duration timeout() {
        return timeout;
    }

    public static boolean isSecure(URI endpoint) {
        return endpoint.getScheme().equals("https");
    }

    /**
     * Connects a socket and opens a WebSocket on it. Blocks without a time limit; closing the socket ends the wait.
     *
     * @param token must be a valid header value; an earlier HTTP request has checked that
     */
    public Opened open(Socket socket, URI endpoint, Optional<String> token, String clusterId) throws IOException {
        connect(socket, endpoint);
        var channel = isSecure(endpoint) ? secured(socket, endpoint) : socket;
        var in = new BufferedInputStream(channel.getInputStream());
        var out = channel.getOutputStream();
        var key = newKey();
        var answer = ask(upgrade(endpoint, token, key, clusterId), out, in, "101");
        check(answer, key);
        return new Opened(in, out, answer.header(PROTOCOL));
    }

    /**
     * Checks the headers of the answer 101, as §4.1 requires.
     *
     * @throws ProtocolException if the answer does not open the WebSocket that the client has asked for
     */
    static void check(HttpHead answer, String key) throws ProtocolException {
        require(answer, "Upgrade", value -> value.equalsIgnoreCase("websocket"));
        require(answer, "Connection", value -> value.matches("(?i)(.*,\\s*)?upgrade(\\s*,.*)?"));
        require(answer, "Sec-WebSocket-Accept", accepted(key)::equals);
        require(answer, "Sec-WebSocket-Extensions", String::isEmpty);
        require(answer, PROTOCOL, value -> value.isEmpty() || ConnectionRequest.SUBPROTOCOLS.contains(value));
    }

    private static void require(HttpHead answer, String header, Predicate<String> rule) throws ProtocolException {
        if (!rule.test(answer.header(header))) {
            throw new ProtocolException("the answer to the handshake has a wrong header " + header + ": '"
                    + Escaped.text(answer.header(header)) + "'");
        }
    }

    private void connect(Socket socket, URI endpoint) throws IOException {
        socket.setTcpNoDelay(true);
        var proxy = proxies.select(endpoint).stream().findFirst().orElse(Proxy.NO_PROXY);
        if (proxy.type() == Proxy.Type.HTTP && proxy.address() instanceof InetSocketAddress address) {
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()));
            var target = endpoint.getHost() + ":" + port(endpoint);
            var request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n";
            ask(request, socket.getOutputStream(), socket.getInputStream(), "2");
        } else {
            socket.connect(new InetSocketAddress(endpoint.getHost(), port(endpoint)));
        }
    }

    private static int port(URI endpoint) {
        if (endpoint.getPort() >= 0) {
            return endpoint.getPort();
        }
        return isSecure(endpoint) ? HTTPS_PORT : HTTP_PORT;
    }

    private SSLSocket secured(Socket socket, URI endpoint) throws IOException {
        var factory = tls.map(SSLContext::getSocketFactory).orElseGet(Handshake::defaultFactory);
        var host = endpoint.getHost().replaceAll("[\\[\\]]|\\.$", "");
        var secured = (SSLSocket) factory.createSocket(socket, host, port(endpoint), true);
        var parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        // By itself, the JDK sends only names with a dot. An address must not be sent (RFC 6066 §3).
        if (!host.matches("[\\d.]+|.*:.*")) {
            parameters.setServerNames(List.of(new SNIHostName(host)));
        }
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }

    private static SSLSocketFactory defaultFactory() {
        try {
            return SSLContext.getDefault().getSocketFactory();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the HTTP client uses the same context", e);
        }
    }

    private static String upgrade(URI endpoint, Optional<String> token, String key, String clusterId) {
        return String.join(
                "\r\n",
                "GET " + EndpointAddress.path(endpoint) + Routes.CONNECTION + " HTTP/1.1",
                "Host: " + endpoint.getRawAuthority(),
                "Connection: Upgrade",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: " + key,
                Headers.CLUSTER + ": " + clusterId,
                PROTOCOL + ": " + String.join(",", ConnectionRequest.SUBPROTOCOLS),
                token.map(given -> "Authorization: Bearer " + given + "\r\n").orElse(""));
    }

    /** @param status the first digits of the expected status */
    private static HttpHead ask(String request, OutputStream out, InputStream in, String status) throws IOException {
        out.write((request + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
        var answer = HttpHead.read(in);
        if (!answer.firstLine().matches("HTTP/1\\.[01] " + status + ".*")) {
            throw new ProtocolException("the handshake was answered with " + Escaped.text(answer.firstLine()));
        }
        return answer;
    }

    private static String newKey() {
        var key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }

    private static String accepted(String key) throws ProtocolException {
        try {
            var text = (key + KEY_SUFFIX).getBytes(StandardCharsets.US_ASCII);
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
        } catch (NoSuchAlgorithmException e) {
            throw new ProtocolException("this JDK has no SHA-1, which the handshake needs");
        }
    }
}
