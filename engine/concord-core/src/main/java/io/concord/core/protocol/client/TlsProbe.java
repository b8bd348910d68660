package io.concord.core.protocol.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** Finds out whether a server expects TLS. Without it, such a server closes the connection like one that crashes. */
final class TlsProbe {
    private static final int WAIT_MILLIS = 1_000;
    private static final int HTTP_PORT = 80;

    /** A server without TLS waits for the end of a line. */
    private static final byte[] EMPTY_LINES = {'\r', '\n', '\r', '\n'};

    /** First bytes of the messages with which a server answers a client in TLS (RFC 8446, section 5.1). */
    private static final int ALERT = 21;

    private static final int HANDSHAKE = 22;

    private TlsProbe() {}

    /** Sends the first message of a TLS client to an endpoint for plain HTTP. Waits for two seconds at most. */
    static boolean speaksTls(URI endpoint) {
        int port = endpoint.getPort() < 0 ? HTTP_PORT : endpoint.getPort();
        try (var connection = new Socket()) {
            connection.connect(new InetSocketAddress(endpoint.getHost(), port), WAIT_MILLIS);
            connection.setSoTimeout(WAIT_MILLIS);
            connection.getOutputStream().write(hello());
            int first = connection.getInputStream().read();
            return first == HANDSHAKE || first == ALERT;
        } catch (IOException e) {
            return false;
        }
    }

    private static byte[] hello() throws SSLException {
        try {
            var engine = SSLContext.getDefault().createSSLEngine();
            engine.setUseClientMode(true);
            var bytes = ByteBuffer.allocate(engine.getSession().getPacketBufferSize() + EMPTY_LINES.length);
            engine.wrap(ByteBuffer.allocate(0), bytes);
            bytes.put(EMPTY_LINES);
            return Arrays.copyOf(bytes.array(), bytes.position());
        } catch (NoSuchAlgorithmException e) {
            throw new SSLException(e);
        }
    }
}
