package io.concord.transport;

import io.concord.core.format.FormatException;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.batch.ConnectionAnswer;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.core.protocol.batch.SingleRequest;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * A WebSocket that carries requests to one endpoint, several at once (docs/batch-format.md). It ends for good when it breaks.
 * One thread reads the answers and completes their futures.
 */
final class StandingConnection {
    /** Seconds without a request after which the connection is closed. Most proxies would close it after a minute. */
    private static final int IDLE_TICKS_MAX = 50;

    /** Size limit of a message. The server sends a longer answer in parts. */
    private static final int MESSAGE_BYTES_MAX = 2 * ConnectionAnswer.PART_BYTES_MAX;

    /** Maximum number of requests under way when another single one begins. The server takes 128, and batches must have room. */
    private static final int UNDER_WAY_MAX = 100;

    private static final System.Logger LOG = System.getLogger(StandingConnection.class.getName());

    private final Socket socket;
    private final Handshake.Opened opened;
    private final FrameWriter writer;
    private final ClientThreads threads;
    private final Consumer<StandingConnection> whenEnded;
    private final Map<Long, Request> underWay = new ConcurrentHashMap<>();

    /** Ticks since the last message from the server, while it holds requests. */
    private final AtomicInteger quietTicks = new AtomicInteger();

    private final AtomicInteger idleTicks = new AtomicInteger();

    // Guarded by this.
    private Optional<String> token;
    private long requests;
    private boolean leaving;
    private boolean ended;

    /**
     * A request without an answer yet.
     *
     * @param reader reads the answer, of which it gets the last part and the whole body
     */
    private record Request(
            FrameWriter.Outgoing message,
            long bytesMax,
            boolean isHeld,
            BiFunction<ConnectionAnswer, byte[], Answer> reader,
            ByteArrayOutputStream body,
            CompletableFuture<Optional<Answer>> answer) {}

    /**
     * @param socket the plain socket below TLS, because closing that one never waits
     * @param token with which the connection was opened
     * @param whenEnded is called once, when the connection cannot be used any more
     */
    StandingConnection(
            Socket socket,
            Handshake.Opened opened,
            ClientThreads threads,
            Optional<String> token,
            Consumer<StandingConnection> whenEnded) {
        this.socket = socket;
        this.opened = opened;
        this.writer = new FrameWriter(opened.out(), threads.callbacks(), this::broke);
        this.threads = threads;
        this.token = token;
        this.whenEnded = whenEnded;
    }

    /** Reads answers until the connection ends. */
    void read() {
        var frames = new Frames(new DataInputStream(opened.in()), MESSAGE_BYTES_MAX);
        try {
            tick();
            while (!socket.isClosed()) {
                receive(frames.read());
            }
        } catch (IOException | RuntimeException e) {
            broke(e);
        } finally {
            end("the thread that reads the connection has failed");
        }
    }

    /**
     * Posts a batch.
     *
     * @return never fails; completes with an empty result if the server has certainly not received the batch
     */
    CompletableFuture<Optional<Answer>> post(Optional<String> current, Exchange.Post post) {
        return send(current, post, 0, AnswerReader::read);
    }

    /** Returns whether the server takes single requests, and not too many requests are under way. */
    boolean takesSingleRequests() {
        return opened.takesSingleRequests() && underWay.size() < UNDER_WAY_MAX;
    }

    /**
     * Sends a request that is not a batch.
     *
     * @param heldNanos how long the server may wait, in addition to the timeout
     * @return completes like {@link #post}
     */
    CompletableFuture<Optional<Answer>> send(
            Optional<String> current, SingleRequest single, long timeoutNanos, long heldNanos) {
        var post = new Exchange.Post(single.encode(), timeoutNanos, HttpExchange.ANSWER_BYTES_MAX);
        return send(current, post, heldNanos, AnswerReader::readOther);
    }

    private CompletableFuture<Optional<Answer>> send(
            Optional<String> current,
            Exchange.Post post,
            long heldNanos,
            BiFunction<ConnectionAnswer, byte[], Answer> reader) {
        var answer = new CompletableFuture<Optional<Answer>>();
        long number;
        synchronized (this) {
            if (ended || leaving) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            idleTicks.set(0);
            requests++;
            number = requests;
            var request = new ConnectionRequest(
                    number,
                    post.timeoutMillis(),
                    0,
                    current.filter(next -> !token.equals(current)).orElse(""),
                    ByteBuffer.wrap(post.body()));
            token = current;
            var message = writer.message(Frames.BINARY, request.encode());
            underWay.put(
                    number,
                    new Request(
                            message,
                            post.answerBytesMax(),
                            heldNanos > 0,
                            reader,
                            new ByteArrayOutputStream(),
                            answer));
            message.queue();
        }
        writer.flush();
        var timeout = threads.timer()
                .after(
                        post.timeoutNanos() + heldNanos + HttpExchange.GRACE_NANOS,
                        () -> threads.callbacks().execute(() -> giveUp(number, answer)));
        answer.whenComplete((given, never) -> timeout.run());
        return answer;
    }

    /** Returns whether the connection ends, or has ended, only because the client has no use for it. */
    boolean isIdle() {
        return idleTicks.get() >= IDLE_TICKS_MAX;
    }

    /** Refuses further requests, and closes the connection when the others are answered. */
    void leave() {
        synchronized (this) {
            leaving = true;
        }
        endIfUnused();
    }

    /** Closes the connection. The outcome of requests that may have been sent is unknown. */
    void end(String reason) {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
        }
        LOG.log(Level.DEBUG, () -> "a standing connection has ended: " + reason);
        writer.close();
        Tunnel.close(socket);
        whenEnded.accept(this);
        for (var request : underWay.values()) {
            var maybeSent = request.message().maybeSent();
            request.answer().complete(maybeSent ? Optional.of(new Answer.NotServed(reason, true)) : Optional.empty());
        }
        underWay.clear();
    }

    /** After a close, the class loader may be closed, too, and could not load the classes for the message. */
    private void broke(Throwable failure) {
        end(socket.isClosed() ? "the connection is closed" : Reasons.of(failure));
    }

    private void receive(Frames.Message message) {
        quietTicks.set(0);
        if (message.opcode() == Frames.BINARY) {
            receive(message.payload());
        } else if (message.opcode() == Frames.CLOSE) {
            end("the server has closed the connection" + closeReason(ByteBuffer.wrap(message.payload())));
        } else if (message.opcode() == Frames.PING && writer.waiting() < UNDER_WAY_MAX) {
            writer.message(Frames.PONG, message.payload()).send();
        }
    }

    private static String closeReason(ByteBuffer payload) {
        if (payload.remaining() < Character.BYTES) {
            return "";
        }
        int code = payload.getChar();
        return " (" + code + " "
                + Escaped.text(StandardCharsets.UTF_8.decode(payload).toString()) + ")";
    }

    private void receive(byte[] whole) {
        ConnectionAnswer part;
        try {
            part = ConnectionAnswer.decode(whole);
        } catch (FormatException e) {
            end("the answer cannot be read: " + e.getMessage());
            return;
        }
        var request = underWay.get(part.number());
        if (request == null) {
            return;
        }
        request.message().wasRead();
        var bytes = new byte[part.body().remaining()];
        part.body().get(bytes);
        var body = request.body();
        body.writeBytes(bytes);
        long bytesMax = BoundedBody.limit(part.status(), request.bytesMax());
        if (body.size() > bytesMax) {
            end(BoundedBody.tooLong("more than " + bytesMax + " bytes", bytesMax));
        } else if (part.last()) {
            var answer = request.reader().apply(part, body.toByteArray());
            underWay.remove(part.number());
            request.answer().complete(Optional.of(answer));
            endIfUnused();
        }
    }

    /**
     * Stops waiting for an answer. The outcome is unknown even if the request still waits to be sent, because it cannot be
     * withdrawn.
     */
    private void giveUp(long number, CompletableFuture<Optional<Answer>> answer) {
        underWay.remove(number);
        answer.complete(
                Optional.of(new Answer.NotServed(Reasons.of(new HttpTimeoutException("no answer in time")), true)));
    }

    private void endIfUnused() {
        boolean unused;
        synchronized (this) {
            unused = leaving && underWay.isEmpty();
        }
        if (unused) {
            end("the client has closed the connection");
        }
    }

    /**
     * Sends pings while the server holds requests, and ends the connection if they get no answer: it may be dead although its
     * member lives. Closes an idle connection, so that an idle client sends nothing.
     */
    private void tick() {
        if (socket.isClosed()) {
            return;
        }
        threads.timer().after(Liveness.TICK_NANOS, () -> threads.callbacks().execute(this::tick));
        if (underWay.values().stream().noneMatch(Request::isHeld)) {
            quietTicks.set(0);
            if (underWay.isEmpty() && idleTicks.incrementAndGet() >= IDLE_TICKS_MAX) {
                leave();
            }
            return;
        }
        int quiet = quietTicks.incrementAndGet();
        if (quiet >= Liveness.QUIET_TICKS + Liveness.MISSED_TICKS) {
            end("it does not answer a ping");
        } else if (quiet == Liveness.QUIET_TICKS) {
            writer.message(Frames.PING, new byte[0]).send();
        }
    }
}
