package io.concord.transport;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.SingleRequest;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Opens a WebSocket (RFC 6455 §4.1) on the same route and with the same TLS as HTTP requests. */
final class Handshake {
    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int KEY_BYTES = 16;

    private final Routing routing;
    private final Optional<SSLContext> tls;

    /** The streams of an open WebSocket. */
    record Opened(InputStream in, OutputStream out, boolean takesSingleRequests) {}

    /** @param tls empty for the JDK's default context */
    Handshake(Routing routing, Optional<SSLContext> tls) {
        this.routing = routing;
        this.tls = tls;
    }

    /**
     * Connects a socket and opens a WebSocket on it. Blocks without a time limit; closing the socket ends the wait.
     *
     * @param token must be valid in a header, which an HTTP request with it has shown
     */
    Opened open(Socket socket, URI endpoint, Optional<String> token) throws IOException {
        socket.connect(routing.firstHop(endpoint));
        socket.setTcpNoDelay(true);
        if (routing.hasProxy()) {
            var target = Routing.hostAndPort(endpoint);
            var request = "CONNECT " + target + " HTTP/1.1\r\nHost: " + target + "\r\n";
            ask(request, socket.getOutputStream(), socket.getInputStream(), "2");
        }
        var channel = Routing.isSecure(endpoint) ? secured(socket, endpoint) : socket;
        var in = new BufferedInputStream(channel.getInputStream());
        var out = channel.getOutputStream();
        var key = newKey();
        var answer = ask(upgrade(endpoint, token, key), out, in, "101");
        if (!answer.header("Sec-WebSocket-Accept").equals(accepted(key))) {
            throw new ProtocolException("the answer to the handshake does not belong to its key");
        }
        return new Opened(in, out, answer.header("Sec-WebSocket-Protocol").equals(SingleRequest.SUBPROTOCOL));
    }

    private SSLSocket secured(Socket socket, URI endpoint) throws IOException {
        var factory = tls.map(SSLContext::getSocketFactory).orElseGet(Handshake::defaultFactory);
        var host = endpoint.getHost().replace("[", "").replace("]", "");
        var secured = (SSLSocket) factory.createSocket(socket, host, Routing.port(endpoint), true);
        var parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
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

    private static String upgrade(URI endpoint, Optional<String> token, String key) {
        return String.join(
                "\r\n",
                "GET " + Routes.CONNECTION + " HTTP/1.1",
                "Host: " + endpoint.getRawAuthority(),
                "Connection: Upgrade",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: " + key,
                "Sec-WebSocket-Protocol: " + SingleRequest.SUBPROTOCOL,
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
