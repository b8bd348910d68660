package io.concord.jdbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A port in front of the store. While it pauses, no eviction of its clients can end, as if another instance had died. */
final class PausingProxy implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);

    PausingProxy(URI store) throws IOException {
        threads.submit(() -> {
            while (true) {
                var client = port.accept();
                var server = new Socket(store.getHost(), store.getPort());
                threads.submit(() -> copy(client, server));
                threads.submit(() -> copy(server, client));
            }
        });
    }

    private boolean copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var bytes = new byte[8_192];
            for (int count; (count = from.getInputStream().read(bytes)) >= 0; ) {
                resumed.join();
                to.getOutputStream().write(bytes, 0, count);
            }
            return true;
        }
    }

    String endpoint() {
        return "http://127.0.0.1:" + port.getLocalPort();
    }

    void pause() {
        resumed = new CompletableFuture<>();
    }

    void resume() {
        resumed.complete(true);
    }

    @Override
    public void close() throws IOException {
        resume();
        port.close();
        threads.shutdown();
    }
}
