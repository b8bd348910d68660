package io.concord.jcache;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Ports on loopback that lead to one store, and can forget their connections as a NAT gateway does. */
final class Gateway implements AutoCloseable {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final byte BINARY_FRAME = (byte) 0x82;

    private final int targetPort;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> standing = ConcurrentHashMap.newKeySet();
    private volatile Set<Socket> dropped = Set.of();

    Gateway(int targetPort) {
        this.targetPort = targetPort;
    }

    String newEndpoint() throws IOException {
        var listener = new ServerSocket(0, 50, HERE);
        listeners.add(listener);
        threads.execute(() -> accept(listener));
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** Returns the number of WebSockets that have carried an answer. */
    int standing() {
        return standing.size();
    }

    /** Discards all further bytes of the open connections, and tells neither side. */
    void dropConnections() {
        dropped = Set.copyOf(sockets);
    }

    private void accept(ServerSocket listener) {
        try {
            while (true) {
                var client = listener.accept();
                sockets.add(client);
                var store = new Socket(HERE, targetPort);
                sockets.add(store);
                threads.execute(() -> pass(client, store));
                threads.execute(() -> pass(store, client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void pass(Socket from, Socket to) {
        try {
            to.setTcpNoDelay(true);
            var bytes = new byte[16_384];
            var in = from.getInputStream();
            for (int count = in.read(bytes); !dropped.contains(from); count = in.read(bytes)) {
                if (count < 0) {
                    to.shutdownOutput();
                    return;
                }
                if (from.getPort() == targetPort && bytes[0] == BINARY_FRAME) {
                    standing.add(from);
                }
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException closed) {
            // One side has closed the connection.
        }
    }

    @Override
    public void close() throws IOException {
        for (var listener : listeners) {
            listener.close();
        }
        for (var socket : sockets) {
            socket.close();
        }
        threads.shutdown();
    }
}
