package io.concord.it;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * A network between the members that tests can interrupt. Members reach each other only through ports of the relay, one in front
 * of each member. It passes on all bytes as long as the {@link Links} allow it.
 *
 * <p>The relay recognizes a connecting member by its source address, so each member has its own address in 127.0.0.0/8, which
 * Linux accepts without configuration. One connection serves both directions, and each direction can be stalled alone.
 */
final class Relay implements AutoCloseable {
    private static final InetAddress FRONT = InetAddress.getLoopbackAddress();

    /** Time after which a connection over a cut link fails, as after a lost SYN. Members wait equally long for a connection. */
    private static final Duration DIAL_TIMEOUT = Duration.ofMillis(500);

    private static final int CHUNK_BYTES = 64 * 1024;

    private final Links links;
    private final Duration dialTimeout;
    private final Map<InetAddress, String> memberAt;
    private final List<ServerSocket> fronts = new ArrayList<>();
    private final Map<Socket, Links.Link> sockets = new ConcurrentHashMap<>();
    private final Set<Socket> dropped = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        var thread = new Thread(task, "relay");
        thread.setDaemon(true);
        return thread;
    });

    /** @param members the address at which each member listens and from which it connects */
    Relay(Links links, Map<String, InetSocketAddress> members) throws IOException {
        this(links, members, DIAL_TIMEOUT);
    }

    Relay(Links links, Map<String, InetSocketAddress> members, Duration dialTimeout) {
        this.links = links;
        this.dialTimeout = dialTimeout;
        this.memberAt = new ConcurrentHashMap<>();
        members.forEach((id, address) -> memberAt.put(address.getAddress(), id));
        links.onRefused(this::closeAll);
    }

    /** Opens the port in front of a member. */
    void open(String id, int port, InetSocketAddress behind) throws IOException {
        var front = new ServerSocket();
        fronts.add(front);
        front.setReuseAddress(true);
        front.bind(new InetSocketAddress(FRONT, port));
        threads.execute(() -> acceptAll(id, front, behind));
    }

    /** Passes nothing more on the open connections, not even their end. New connections work. */
    void dropConnections() {
        dropped.addAll(sockets.keySet());
    }

    @Override
    public void close() throws IOException {
        links.close();
        for (var front : fronts) {
            front.close();
        }
        sockets.keySet().forEach(Relay::closeQuietly);
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(10, TimeUnit.SECONDS)) {
                throw new IOException("a thread of the relay hangs");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void acceptAll(String to, ServerSocket front, InetSocketAddress behind) {
        while (!front.isClosed()) {
            try {
                var dialled = front.accept();
                threads.execute(() -> connect(dialled, to, behind));
            } catch (IOException closed) {
                // The relay is closing, or the connecting member has gone.
            }
        }
    }

    private void connect(Socket dialled, String to, InetSocketAddress behind) {
        var from = memberAt.get(dialled.getInetAddress());
        if (from == null) {
            closeQuietly(dialled);
            return;
        }
        var there = new Links.Link(from, to);
        var onward = new Socket();
        sockets.put(dialled, there);
        sockets.put(onward, there);
        try {
            // The reply to the connection request has to come back, too.
            if (links.isRefused(there)
                    || !links.awaitOpen(there, dialTimeout)
                    || !links.awaitOpen(there.reverse(), dialTimeout)) {
                throw new IOException("cut");
            }
            dialled.setTcpNoDelay(true);
            onward.setTcpNoDelay(true);
            onward.connect(behind, (int) dialTimeout.toMillis());
            threads.execute(() -> pump(there.reverse(), onward, dialled));
            pump(there, dialled, onward);
        } catch (IOException e) {
            closeBoth(dialled, onward);
        }
    }

    /** Passes on bytes and the end of the connection. A cut link delays both. */
    private void pump(Links.Link link, Socket from, Socket to) {
        var buffer = new byte[CHUNK_BYTES];
        try {
            var in = from.getInputStream();
            var out = to.getOutputStream();
            for (var count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                links.pass(link);
                if (!dropped.contains(from)) {
                    out.write(buffer, 0, count);
                }
            }
        } catch (IOException ended) {
            // The end is passed on below.
        }
        links.pass(link);
        if (!dropped.contains(from)) {
            closeBoth(from, to);
        }
    }

    private void closeAll(Links.Link link) {
        sockets.forEach((socket, of) -> {
            if (of.joins(link)) {
                closeQuietly(socket);
            }
        });
    }

    private void closeBoth(Socket one, Socket other) {
        for (var socket : List.of(one, other)) {
            sockets.remove(socket);
            closeQuietly(socket);
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.setSoLinger(true, 0);
        } catch (IOException closed) {
            // The socket is closed already, so nothing lingers.
        }
        try {
            socket.close();
        } catch (IOException e) {
            // The connection is not used any more.
        }
    }
}
