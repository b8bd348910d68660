package io.concord.transport;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A proxy on the loopback interface that answers {@code CONNECT} (RFC 9110 §9.3.6) and then copies bytes in both directions. It
 * listens only while it is needed, and connects only to the addresses that it is given. TLS stays between client and server.
 */
final class Tunnel implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Tunnel.class.getName());
    private static final Pattern CONNECT = Pattern.compile("CONNECT (\\S+) HTTP/");
    private static final int CONNECTIONS_MAX = 512;
    private static final int HEAD_MILLIS_MAX = 10_000;
    private static final int UNUSED_MILLIS_MAX = 60_000;

    private final Function<String, Optional<InetSocketAddress>> destinations;
    private final Duration connectTimeout;
    private final Executor threads;

    /** The connection to the server for each one from the HTTP client. */
    private final Map<Socket, Socket> open = new ConcurrentHashMap<>();

    // Guarded by this.
    private @Nullable ServerSocket listener;
    private boolean isUsed;
    private boolean closed;

    /**
     * @param destinations returns the address for a {@code host:port}; empty to refuse it
     * @param threads starts a new thread for each task
     */
    Tunnel(Function<String, Optional<InetSocketAddress>> destinations, Duration connectTimeout, Executor threads) {
        this.connectTimeout = connectTimeout;
        this.destinations = destinations;
        this.threads = threads;
    }

    /** Returns the address of the proxy, and starts it if necessary; empty if it cannot listen. */
    synchronized Optional<InetSocketAddress> entrance() {
        isUsed = true;
        if (listener == null && !closed) {
            try {
                var opened = new ServerSocket(0, CONNECTIONS_MAX, InetAddress.getLoopbackAddress());
                listener = opened;
                threads.execute(() -> listen(opened));
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "no port on the loopback interface can be opened", e);
            }
        }
        return Optional.ofNullable(listener).map(bound -> (InetSocketAddress) bound.getLocalSocketAddress());
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (listener != null) {
            stop(listener);
        }
        open.keySet().forEach(Tunnel::close);
        open.values().forEach(Tunnel::close);
    }

    private void listen(ServerSocket opened) {
        try {
            opened.setSoTimeout(UNUSED_MILLIS_MAX);
            while (!opened.isClosed()) {
                try {
                    admit(opened.accept());
                } catch (SocketTimeoutException e) {
                    stopIfUnused(opened);
                }
            }
        } catch (IOException e) {
            stop(opened);
        }
    }

    private synchronized void stopIfUnused(ServerSocket opened) {
        if (!isUsed) {
            stop(opened);
        }
        isUsed = false;
    }

    /** Stops listening. Open connections stay. */
    private synchronized void stop(ServerSocket opened) {
        close(opened);
        if (listener == opened) {
            listener = null;
        }
    }

    private synchronized void admit(Socket caller) {
        if (closed || open.size() >= CONNECTIONS_MAX) {
            close(caller);
        } else {
            var server = new Socket(Proxy.NO_PROXY);
            open.put(caller, server);
            threads.execute(() -> serve(caller, server));
        }
    }

    private void serve(Socket caller, Socket server) {
        try (caller;
                server) {
            caller.setSoTimeout(HEAD_MILLIS_MAX);
            var status = connect(server, HttpHead.read(caller.getInputStream()));
            caller.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            if (server.isConnected()) {
                caller.setSoTimeout(0);
                threads.execute(() -> copy(server, caller));
                copy(caller, server);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a tunnel could not be opened", e);
        } finally {
            open.remove(caller);
        }
    }

    /** Returns the status of the answer. */
    private String connect(Socket server, HttpHead head) {
        var request = CONNECT.matcher(head.firstLine());
        var destination =
                request.lookingAt() ? destinations.apply(request.group(1)) : Optional.<InetSocketAddress>empty();
        if (destination.isEmpty()) {
            return "403 Forbidden\r\nContent-Length: 0";
        }
        try {
            server.connect(destination.get(), Math.toIntExact(connectTimeout.toMillis()));
            return "200 OK";
        } catch (IOException e) {
            return "502 Bad Gateway\r\nContent-Length: 0";
        }
    }

    /** Copies until either connection ends, and closes both. */
    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The HTTP client sees that its connection has ended.
        }
    }

    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a socket could not be closed", e);
        }
    }
}
