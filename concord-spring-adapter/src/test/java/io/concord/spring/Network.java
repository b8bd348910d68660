package io.concord.spring;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A port in front of a store. Its client cannot tell that store from a real cluster. */
final class Network implements AutoCloseable {
    enum State {
        OPEN,
        REFUSING,
        SILENT
    }

    private static final InetAddress HOST = InetAddress.getLoopbackAddress();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    private final int storePort;
    private CompletableFuture<?> accepting = CompletableFuture.completedFuture(true);
    private int port;
    private volatile boolean isSilent;

    Network(String store) {
        storePort = URI.create(store).getPort();
        set(State.OPEN);
    }

    String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    void set(State state) {
        try {
            if (state != State.SILENT) {
                disconnect();
            }
            isSilent = state == State.SILENT;
            if (state == State.OPEN) {
                var listener = tracked(new ServerSocket(port, 100, HOST));
                port = listener.getLocalPort();
                accepting = CompletableFuture.runAsync(() -> accept(listener), threads);
            } else if (state == State.REFUSING) {
                var placeholder = tracked(new Socket());
                placeholder.setReuseAddress(true);
                placeholder.bind(new InetSocketAddress(HOST, port));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <T extends Closeable> T tracked(T socket) {
        sockets.add(socket);
        return socket;
    }

    private void accept(ServerSocket listener) {
        try {
            while (true) {
                var client = tracked(listener.accept());
                var store = tracked(new Socket(HOST, storePort));
                threads.submit(() -> pass(client, store));
                threads.submit(() -> pass(store, client));
            }
        } catch (IOException e) {
            // The test has closed the port.
        }
    }

    private boolean pass(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var buffer = new byte[16_384];
            var in = from.getInputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, isSilent ? 0 : count);
            }
        }
        return true;
    }

    private void disconnect() throws IOException {
        while (!sockets.isEmpty()) {
            for (var socket : sockets) {
                sockets.remove(socket);
                socket.close();
            }
            accepting.join();
        }
    }

    @Override
    public void close() throws IOException {
        disconnect();
        threads.shutdownNow();
    }
}
