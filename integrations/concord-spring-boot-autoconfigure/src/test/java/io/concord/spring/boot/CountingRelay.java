package io.concord.spring.boot;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Passes connections on to a store, and knows those that the client has not closed. */
final class CountingRelay implements AutoCloseable {
    final Set<Socket> open = ConcurrentHashMap.newKeySet();

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService threads = Executors.newCachedThreadPool();

    CountingRelay(EmbeddedConcord store) throws IOException {
        int port = URI.create(store.endpoint()).getPort();
        threads.submit(() -> {
            while (true) {
                var client = server.accept();
                var node = new Socket(server.getInetAddress(), port);
                open.add(client);
                threads.submit(() -> node.getInputStream().transferTo(client.getOutputStream()));
                threads.submit(() -> {
                    try (client;
                            node) {
                        return client.getInputStream().transferTo(node.getOutputStream());
                    } finally {
                        open.remove(client);
                    }
                });
            }
        });
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
