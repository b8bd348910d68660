package io.concord.jdbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** A port in front of the store or a database. While it pauses, its connections stay open and pass nothing. */
final class PausingProxy implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private volatile CompletableFuture<Boolean> resumed = CompletableFuture.completedFuture(true);

    PausingProxy(URI store) throws IOException {
        this(store, request -> {});
    }

    /** @param beforeRequest gets the bytes of a client as text, before the server gets them */
    PausingProxy(URI target, Consumer<String> beforeRequest) throws IOException {
        threads.submit(() -> {
            while (true) {
                var client = port.accept();
                var server = new Socket(target.getHost(), target.getPort());
                threads.submit(() -> copy(client, server, beforeRequest));
                threads.submit(() -> copy(server, client, response -> {}));
            }
        });
    }

    private boolean copy(Socket from, Socket to, Consumer<String> observer) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var bytes = new byte[8_192];
            for (int count; (count = from.getInputStream().read(bytes)) >= 0; ) {
                resumed.join();
                observer.accept(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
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
