package io.concord.it.cache;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A proxy in front of a server that loses answers at random: it closes the connection instead of forwarding an answer. The server
 * has then carried out a request, and the client does not know it.
 */
public final class LossyProxy implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final String UPGRADE = "HTTP/1.1 101";

    private final InetSocketAddress behind;
    private final int oneIn;
    private final ServerSocket front;
    private final AtomicInteger lost = new AtomicInteger();
    private final AtomicInteger upgrades = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private volatile boolean cut;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        var thread = new Thread(task, "lossy-proxy");
        thread.setDaemon(true);
        return thread;
    });

    private LossyProxy(InetSocketAddress behind, int oneIn, ServerSocket front) {
        this.behind = behind;
        this.oneIn = oneIn;
        this.front = front;
    }

    /**
     * Opens a proxy at a free port, in front of a port of this machine.
     *
     * @param oneIn on average, one of this many answers is lost
     */
    public static LossyProxy open(int port, int oneIn, long seed) throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        var proxy = new LossyProxy(new InetSocketAddress(loopback, port), oneIn, new ServerSocket(0, 50, loopback));
        var random = new Random(seed);
        proxy.threads.execute(() -> proxy.acceptAll(random));
        return proxy;
    }

    public int port() {
        return front.getLocalPort();
    }

    /** Closes all connections and refuses new ones until {@link #mend} is called. */
    public void cut() {
        cut = true;
        sockets.forEach(LossyProxy::closeQuietly);
    }

    /** Accepts connections again after {@link #cut}. */
    public void mend() {
        cut = false;
    }

    /** Returns the number of lost answers. */
    public int lost() {
        return lost.get();
    }

    /** Returns how often bytes of a client have arrived: at least once for each round trip. */
    public int sent() {
        return sent.get();
    }

    /** Returns how many connections have become WebSockets. */
    public int upgrades() {
        return upgrades.get();
    }

    @Override
    public void close() throws IOException {
        front.close();
        sockets.forEach(LossyProxy::closeQuietly);
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(10, TimeUnit.SECONDS)) {
                throw new IOException("a thread of the proxy hangs");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void acceptAll(Random random) {
        while (!front.isClosed()) {
            try {
                connect(front.accept(), new Random(random.nextLong()));
            } catch (IOException e) {
                // Justification: the proxy is closing, or one client has disconnected; the others go on.
            }
        }
    }

    private void connect(Socket client, Random random) {
        if (cut) {
            closeQuietly(client);
            return;
        }
        sockets.add(client);
        var server = new Socket();
        sockets.add(server);
        try {
            server.connect(behind);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
        } catch (IOException notListening) {
            closeBoth(client, server);
            return;
        }
        threads.execute(() -> pass(client, server, () -> sent.incrementAndGet() > 0));
        threads.execute(() -> pass(server, client, () -> random.nextInt(oneIn) > 0));
    }

    private interface Gate {
        boolean isOpen();
    }

    private void pass(Socket from, Socket to, Gate gate) {
        try {
            var in = from.getInputStream();
            var out = to.getOutputStream();
            var chunk = new byte[CHUNK_BYTES];
            for (int n = in.read(chunk); n >= 0; n = in.read(chunk)) {
                if (!gate.isOpen()) {
                    lost.incrementAndGet();
                    break;
                }
                if (new String(chunk, 0, Math.min(n, UPGRADE.length()), StandardCharsets.ISO_8859_1).equals(UPGRADE)) {
                    upgrades.incrementAndGet();
                }
                out.write(chunk, 0, n);
            }
        } catch (IOException e) {
            // Justification: one side has disconnected, so the other one is closed, too.
        } finally {
            closeBoth(from, to);
        }
    }

    private void closeBoth(Socket one, Socket other) {
        closeQuietly(one);
        closeQuietly(other);
        sockets.remove(one);
        sockets.remove(other);
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // Justification: there is no other way to close the socket.
        }
    }
}
