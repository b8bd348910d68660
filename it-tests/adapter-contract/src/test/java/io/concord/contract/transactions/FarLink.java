package io.concord.contract.transactions;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A network to a local server. It delays each answer by 25 ms, and holds back the requests while a condition is true. */
final class FarLink implements AutoCloseable {
    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    volatile BooleanSupplier holdsRequests = () -> false;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    FarLink(String endpoint) throws IOException {
        threads.submit(() -> {
            while (true) {
                var client = listener.accept();
                sockets.add(client);
                var server = new Socket(
                        InetAddress.getLoopbackAddress(), URI.create(endpoint).getPort());
                sockets.add(server);
                threads.submit(() -> forward(client, server, this::awaitRelease));
                threads.submit(() -> forward(server, client, () -> LockSupport.parkNanos(DELAY_NANOS)));
            }
        });
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    private void awaitRelease() {
        while (holdsRequests.getAsBoolean() && !listener.isClosed()) {
            LockSupport.parkNanos(DELAY_NANOS);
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
