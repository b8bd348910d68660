package io.concord.transport;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends batches and single requests over a standing connection to each endpoint that serves. The connection opens beside the
 * first requests, which go by HTTP, so no request waits for it. While there is none, because the server is older or a proxy does
 * not allow it, everything goes by HTTP.
 */
final class StandingExchange implements Exchange, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(StandingExchange.class.getName());
    private static final long REST_NANOS_FIRST = TimeUnit.SECONDS.toNanos(1);
    private static final long REST_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    private final HttpExchange http;
    private final Handshake handshake;
    private final ClientThreads threads;
    private final TransportEnvironment environment;
    private final Duration connectTimeout;
    private final Backoff rests;
    private final Map<URI, Line> lines = new ConcurrentHashMap<>();
    private volatile boolean closed;

    StandingExchange(
            HttpExchange http,
            Handshake handshake,
            ClientThreads threads,
            TransportEnvironment environment,
            Duration connectTimeout) {
        this.http = http;
        this.handshake = handshake;
        this.threads = threads;
        this.environment = environment;
        this.connectTimeout = connectTimeout;
        this.rests = new Backoff(REST_NANOS_FIRST, REST_NANOS_MAX, environment.random());
    }

    @Override
    public CompletableFuture<Answer> post(URI endpoint, Optional<String> token, Post post) {
        var line = lines.computeIfAbsent(endpoint, Line::new);
        var connection = line.connection();
        Supplier<CompletableFuture<Answer>> byHttp = () -> line.openAfter(http.post(endpoint, token, post), token);
        return connection == null ? byHttp.get() : line.exchange(connection, connection.post(token, post), byHttp);
    }

    @Override
    public CompletableFuture<Answer> send(
            URI endpoint, Optional<String> token, Request request, long timeoutNanos, long heldNanos) {
        var single = request.forConnection();
        if (single.isEmpty()) {
            return http.send(endpoint, token, request, timeoutNanos, heldNanos);
        }
        var line = lines.computeIfAbsent(endpoint, Line::new);
        var connection = line.connection();
        Supplier<CompletableFuture<Answer>> byHttp =
                () -> line.openAfter(http.send(endpoint, token, request, timeoutNanos, heldNanos), token);
        return connection == null || !connection.takesSingleRequests()
                ? byHttp.get()
                : line.exchange(connection, connection.send(token, single.get(), timeoutNanos, heldNanos), byHttp);
    }

    @Override
    public CompletableFuture<Answer> status(URI endpoint, Optional<String> token, long timeoutNanos) {
        return http.status(endpoint, token, timeoutNanos);
    }

    @Override
    public boolean hasConnection(URI endpoint) {
        var line = lines.get(endpoint);
        return line != null && line.connection() != null;
    }

    @Override
    public void disconnect(URI endpoint) {
        var line = lines.get(endpoint);
        if (line != null) {
            line.close("the member is silent or has no majority");
        }
    }

    /** Closes all standing connections. */
    @Override
    public void close() {
        closed = true;
        lines.values().forEach(line -> line.close("the connection is closed"));
    }

    /** The way to one endpoint: its standing connection, if there is one, and otherwise HTTP. */
    private final class Line {
        private final URI endpoint;

        // Guarded by this.
        private @Nullable StandingConnection connection;
        private @Nullable Socket opening;
        private int failures;
        private long restsUntilNanos = environment.nanoTime().getAsLong();

        Line(URI endpoint) {
            this.endpoint = endpoint;
        }

        synchronized @Nullable StandingConnection connection() {
            return connection;
        }

        /**
         * Waits for the answer to a request on a connection. Stops using the connection if the node at its other end does not
         * serve: behind a proxy, another one may lead to another node.
         *
         * @param byHttp sends the request again if the node has not received it, or has refused the token
         */
        CompletableFuture<Answer> exchange(
                StandingConnection used,
                CompletableFuture<Optional<Answer>> sent,
                Supplier<CompletableFuture<Answer>> byHttp) {
            return sent.thenCompose(answer -> {
                if (answer.isPresent() && answer.get().isServing()) {
                    served();
                } else {
                    drop(used);
                    used.leave();
                }
                return answer.filter(given -> !given.refusesToken())
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(byHttp);
            });
        }

        private synchronized void served() {
            failures = 0;
        }

        /** Stops using a connection. The next one opens after a pause, which grows with each failure in a row. */
        synchronized void drop(StandingConnection dropped) {
            if (connection == dropped) {
                connection = null;
                if (!dropped.isIdle()) {
                    rest();
                }
            }
        }

        /** Opens a connection if the answer to an HTTP request shows that the node serves. */
        CompletableFuture<Answer> openAfter(CompletableFuture<Answer> byHttp, Optional<String> token) {
            return byHttp.thenApply(answer -> {
                if (answer.isServing()) {
                    openIfDue(token);
                }
                return answer;
            });
        }

        void close(String reason) {
            StandingConnection open;
            synchronized (this) {
                if (opening != null) {
                    Tunnel.close(opening);
                }
                open = connection;
            }
            if (open != null) {
                open.end(reason);
            }
        }

        private synchronized void openIfDue(Optional<String> token) {
            if (closed
                    || connection != null
                    || opening != null
                    || environment.nanoTime().getAsLong() - restsUntilNanos < 0) {
                return;
            }
            var socket = new Socket(Proxy.NO_PROXY);
            try {
                threads.reader(() -> open(socket, token).ifPresent(StandingConnection::read))
                        .start();
                opening = socket;
            } catch (OutOfMemoryError noThread) {
                notOpened(socket, noThread);
            }
        }

        private Optional<StandingConnection> open(Socket socket, Optional<String> token) {
            var timeout = threads.timer().after(connectTimeout.toNanos(), () -> Tunnel.close(socket));
            try {
                var next = new StandingConnection(
                        socket, handshake.open(socket, endpoint, token), threads, token, this::drop);
                synchronized (this) {
                    opening = null;
                    connection = next;
                }
                return Optional.of(next);
            } catch (IOException | RuntimeException e) {
                notOpened(socket, e);
                return Optional.empty();
            } finally {
                timeout.run();
            }
        }

        private synchronized void notOpened(Socket socket, Throwable failure) {
            LOG.log(Level.DEBUG, () -> "requests to " + endpoint + " go by HTTP: " + Reasons.of(failure));
            Tunnel.close(socket);
            opening = null;
            rest();
        }

        private void rest() {
            failures++;
            restsUntilNanos = environment.nanoTime().getAsLong() + rests.nanos(failures);
        }
    }
}
