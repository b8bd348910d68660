package io.concord.embedded;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * A port that passes its connections on to the node. It stays the same when the node restarts, and it is where the network of one
 * client fails.
 */
final class TcpProxy implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(TcpProxy.class.getName());
    private static final int BACKLOG = 1_000;
    private static final int BUFFER_BYTES = 16 << 10;

    /** The state of the network between the clients of a port and the node. */
    enum State {
        OPEN,
        /** Connections are refused. */
        CUT,
        /** Requests arrive, and their answers are dropped. */
        SILENT,
        CLOSED
    }

    private final InetSocketAddress address;
    private final IntSupplier nodePort;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile State state = State.OPEN;

    /** The socket that has the port. While the proxy is cut, it does not listen, but keeps others from taking the port. */
    private Closeable holder;

    private Thread acceptor;

    /** @param wanted has the port 0 for a free one */
    TcpProxy(InetSocketAddress wanted, IntSupplier nodePort) {
        this.nodePort = nodePort;
        var listener = listener(wanted);
        this.address = new InetSocketAddress(wanted.getAddress(), listener.getLocalPort());
        this.holder = listener;
        this.acceptor = start(() -> accept(listener));
    }

    URI endpoint() {
        var host = address.getAddress().getHostAddress();
        return URI.create("http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort());
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    synchronized void setState(State next) {
        var before = state;
        if (before == next || before == State.CLOSED) {
            return;
        }
        if (before == State.SILENT) {
            // These connections have lost bytes.
            dropConnections();
        }
        state = next;
        if (next == State.CUT || next == State.CLOSED) {
            close(holder);
            // The system frees the port only when this thread has left it.
            join(acceptor);
            dropConnections();
        }
        if (next == State.CUT) {
            holder = placeholder();
        } else if (before == State.CUT && next != State.CLOSED) {
            close(holder);
            var listener = listener(address);
            holder = listener;
            acceptor = start(() -> accept(listener));
        }
    }

    /** Closes all connections. Nothing that the node sends from now on arrives on them. */
    void dropConnections() {
        sockets.forEach(TcpProxy::close);
    }

    @Override
    public void close() {
        setState(State.CLOSED);
        List.copyOf(threads).forEach(TcpProxy::join);
    }

    private static ServerSocket listener(InetSocketAddress at) {
        try {
            return new ServerSocket(at.getPort(), BACKLOG, at.getAddress());
        } catch (IOException e) {
            throw new IllegalStateException(
                    "the embedded store cannot listen on port " + at.getPort() + ": " + e.getMessage(), e);
        }
    }

    private Socket placeholder() {
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.setReuseAddress(true);
            socket.bind(address);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the port stays free until the client is connected again", e);
        }
        return socket;
    }

    private void accept(ServerSocket listener) {
        try {
            while (true) {
                connect(listener.accept());
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "the port is closed", e);
        }
    }

    private void connect(Socket client) {
        var node = new Socket(Proxy.NO_PROXY);
        sockets.add(client);
        sockets.add(node);
        try {
            node.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), nodePort.getAsInt()));
            client.setTcpNoDelay(true);
            node.setTcpNoDelay(true);
            start(() -> passRequests(client, node));
            start(() -> passAnswers(node, client));
        } catch (IOException e) {
            end(client, node);
        }
    }

    private void passRequests(Socket client, Socket node) {
        try {
            client.getInputStream().transferTo(node.getOutputStream());
            // A client may stop sending and still read its answer.
            node.shutdownOutput();
        } catch (IOException e) {
            LOG.log(Level.TRACE, "a connection has ended", e);
            close(node);
        }
    }

    private void passAnswers(Socket node, Socket client) {
        try {
            var buffer = new byte[BUFFER_BYTES];
            var in = node.getInputStream();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (state != State.SILENT) {
                    client.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.TRACE, "a connection has ended", e);
        } finally {
            end(client, node);
        }
    }

    private void end(Socket client, Socket node) {
        for (var socket : List.of(client, node)) {
            close(socket);
            sockets.remove(socket);
        }
    }

    private Thread start(Runnable task) {
        Runnable counted = () -> {
            task.run();
            threads.remove(Thread.currentThread());
        };
        var thread = new Thread(null, counted, "concord-embedded-relay", 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(TcpProxy.class.getClassLoader());
        threads.add(thread);
        thread.start();
        return thread;
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "a socket could not be closed", e);
        }
    }

    /** Waits for a thread whose socket is closed, also if the caller is interrupted. */
    private static void join(Thread thread) {
        boolean isInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
