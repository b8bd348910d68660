package io.concord.server.http.warmup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/**
 * A connection to this node's port for plain HTTP. It reads only the answers that the warm-up gets. The JDK's clients would spend
 * the time of the warm-up on loading and compiling their own code.
 */
final class OwnPort implements Closeable {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String LENGTH = "Content-Length:";

    /** Its last two digits tell OpenTelemetry not to record the request (W3C Trace Context). */
    private static final String NOT_TRACED = "traceparent: 00-c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0c0-c0c0c0c0c0c0c0c0-00\r\n";

    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final String authorization;
    private final InputStream in;
    private final OutputStream out;

    /** @throws java.net.ConnectException if the port is not open */
    OwnPort(InetSocketAddress address, String authorization) throws IOException {
        this.authorization = authorization;
        try {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            this.in = new BufferedInputStream(socket.getInputStream());
            this.out = new BufferedOutputStream(socket.getOutputStream());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a request without a body, like {@link #send(String, String, byte[])}. */
    void send(String request) throws IOException {
        exchange(request, "", new byte[0]);
    }

    /**
     * Sends a request and waits for its answer.
     *
     * @param request method and path
     * @throws IOException also if the status is not 2xx
     */
    void send(String request, String contentType, byte[] body) throws IOException {
        exchange(request, "Content-Type: " + contentType + "\r\n" + LENGTH + " " + body.length + "\r\n", body);
    }

    private void exchange(String request, String headers, byte[] body) throws IOException {
        var head = request + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + authorization + "\r\n";
        out.write((head + NOT_TRACED + headers + "\r\n").getBytes(US_ASCII));
        out.write(body);
        out.flush();
        var status = line();
        if (!status.startsWith("HTTP/1.1 2")) {
            throw new IOException("the answer to " + request + " is " + status);
        }
        var bodyBytes = 0L;
        for (var header = line(); !header.isEmpty(); header = line()) {
            if (header.regionMatches(true, 0, LENGTH, 0, LENGTH.length())) {
                bodyBytes = Long.parseLong(header.substring(LENGTH.length()).strip());
            }
        }
        in.skipNBytes(bodyBytes);
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server has closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
