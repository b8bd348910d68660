package io.concord.spring.comparison.overlap;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A network to a local server. It delays each answer by 10 ms, and holds back the requests while a condition is true. */
public final class FarLink implements AutoCloseable {
    static final Duration DELAY = Duration.ofMillis(10);

    public volatile BooleanSupplier holdsRequests = () -> false;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    public FarLink(String endpoint) throws IOException {
        threads.submit(() -> {
            while (true) {
                var client = listener.accept();
                sockets.add(client);
                var server = new Socket(
                        InetAddress.getLoopbackAddress(), URI.create(endpoint).getPort());
                sockets.add(server);
                threads.submit(() -> forward(client, server, this::awaitRelease));
                threads.submit(() -> forward(server, client, FarLink::delay));
            }
        });
    }

    public String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** A thread can wake early, and one short round trip would make the writer near. */
    private static void delay() {
        long end = System.nanoTime() + DELAY.toNanos();
        for (long left = DELAY.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private void awaitRelease() {
        while (holdsRequests.getAsBoolean() && !listener.isClosed()) {
            delay();
        }
    }

    private static boolean forward(Socket from, Socket to, Runnable delay) throws IOException {
        try (to) {
            to.setTcpNoDelay(true);
            var in = from.getInputStream();
            var bytes = new byte[65_536];
            for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                delay.run();
                to.getOutputStream().write(bytes, 0, length);
            }
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (var socket : sockets) {
            socket.close();
        }
        threads.shutdownNow();
    }
}
