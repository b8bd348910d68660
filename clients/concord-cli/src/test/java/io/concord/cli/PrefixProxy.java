package io.concord.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** A TCP proxy that gives a server the context root {@code /apps/concord}. It removes that prefix and refuses other paths. */
final class PrefixProxy implements AutoCloseable {
    private static final String PREFIX = "/apps/concord";
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: *(\\d+)");
    private static final String REFUSAL = "HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    final List<String> refused = new CopyOnWriteArrayList<>();

    /** The WebSockets on which the client has sent data. A client does so only after a successful handshake. */
    final List<String> usedWebSockets = new CopyOnWriteArrayList<>();

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final URI server;

    private interface Transfer {
        void run() throws IOException;
    }

    PrefixProxy(URI server) throws IOException {
        this.server = server;
        start(listener, () -> {
            while (!listener.isClosed()) {
                var client = listener.accept();
                start(client, () -> serve(client));
            }
        });
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort() + PREFIX;
    }

    private void start(Closeable socket, Transfer transfer) {
        threads.execute(() -> {
            try (socket) {
                transfer.run();
            } catch (IOException expected) {
                // One side has closed its connection.
            }
        });
    }

    private void serve(Socket client) throws IOException {
        try (var node = new Socket(server.getHost(), server.getPort())) {
            start(client, () -> node.getInputStream().transferTo(client.getOutputStream()));
            var in = client.getInputStream();
            var out = node.getOutputStream();
            var head = head(in);
            while (head.split(" ", -1)[1].startsWith(PREFIX + "/v1/")) {
                out.write(head.replaceFirst(PREFIX, "").getBytes(ISO_8859_1));
                if (head.contains("Upgrade: websocket")) {
                    out.write(in.readNBytes(1));
                    usedWebSockets.add(head.lines().findFirst().orElseThrow());
                    in.transferTo(out);
                }
                var length = LENGTH.matcher(head);
                out.write(in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0));
                head = head(in);
            }
            refused.add(head.lines().findFirst().orElseThrow());
            client.getOutputStream().write(REFUSAL.getBytes(ISO_8859_1));
        }
    }

    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
