package io.concord.benchmarks.comparison;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Forwards TCP connections to a local port, and delays each direction by half a round trip. It does not limit the bandwidth. */
final class DelayedLink implements Closeable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final int target;
    private final long delayNanos;

    private DelayedLink(int target, Duration roundTrip) throws IOException {
        this.target = target;
        this.delayNanos = roundTrip.toNanos() / 2;
        new Thread(this::accept, "link-accept").start();
    }

    /** Opens a link until the end of the run, and returns its port. */
    static int open(Machine machine, int target, Duration roundTrip) throws IOException {
        var link = new DelayedLink(target, roundTrip);
        machine.atEnd(link);
        return link.listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                var client = listener.accept();
                var server = new Socket(InetAddress.getLoopbackAddress(), target);
                new Thread(() -> forward(client, server), "link-requests").start();
                new Thread(() -> forward(server, client), "link-answers").start();
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                System.err.println("The link to port " + target + " failed: " + e);
            }
        }
    }

    private void forward(Socket from, Socket to) {
        var line = Executors.newSingleThreadScheduledExecutor();
        try {
            to.setTcpNoDelay(true);
            var in = from.getInputStream();
            var buffer = new byte[65_536];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                var bytes = Arrays.copyOf(buffer, length);
                line.schedule(() -> write(to, bytes), delayNanos, TimeUnit.NANOSECONDS);
            }
        } catch (IOException expected) {
            // A broken connection ends like a closed one.
        } finally {
            line.schedule(() -> disconnect(to), delayNanos, TimeUnit.NANOSECONDS);
            line.shutdown();
        }
    }

    private static void write(Socket to, byte[] bytes) {
        try {
            to.getOutputStream().write(bytes);
        } catch (IOException e) {
            disconnect(to);
        }
    }

    private static void disconnect(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            System.err.println("A link did not close: " + e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
