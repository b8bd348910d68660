package io.concord.transport;

import io.concord.core.format.FormatException;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.batch.ConnectionAnswer;
import io.concord.core.protocol.batch.ConnectionRequest;
import io.concord.core.protocol.batch.SingleRequest;
import java.io.ByteArrayOutputStream;
import java.lang.System.Logger.Level;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket that carries requests to one endpoint, several at once (docs/batch-format.md). It ends for good when it breaks.
 * The futures of the answers complete on the HTTP client's threads, which must not block.
 *
 * <p>The WebSocket is the JDK's. An implementation on a plain socket had 0.85 to 1.12 times its throughput, 1.03 on average, which
 * does not pay for 400 lines of protocol.
 */
final class StandingConnection implements WebSocket.Listener {
    /** Seconds without a request after which the connection is idle. Most proxies would close it after a minute. */
    private static final int IDLE_TICKS_MAX = 50;

    /** Size limit of a message. The server sends a longer answer in parts. */
    private static final int MESSAGE_BYTES_MAX = 2 * ConnectionAnswer.PART_BYTES_MAX;

    /** Maximum number of requests under way when another single one begins. The server takes 128, and batches must have room. */
    private static final int UNDER_WAY_MAX = 100;

    private static final System.Logger LOG = System.getLogger(StandingConnection.class.getName());

    private final Owner owner;
    private final TransportEnvironment environment;
    private final boolean takesNewTokens;
    private final Map<Long, Request> underWay = new ConcurrentHashMap<>();
    private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();

    /** The frames of a message that has not arrived completely. Only {@link #onBinary} uses it. */
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();

    /** Ticks since the last message from the server, while it holds requests. */
    private final AtomicInteger quietTicks = new AtomicInteger();

    private final AtomicInteger idleTicks = new AtomicInteger();

    // Changed under the lock of this.
    private CompletableFuture<WebSocket> written = opened;
    private long requests;
    private volatile Optional<String> token;
    private volatile boolean takesSingleRequests;
    private volatile boolean leaving;
    private volatile boolean ended;

    /** The user of a connection. */
    interface Owner {
        /** Reports a long time without a request. The owner must call {@link #leave} or {@link #ping}. */
        void idle(StandingConnection connection);

        /** Reports, once, that the connection cannot be used any more. */
        void ended(StandingConnection connection);
    }

    /**
     * A request without an answer yet.
     *
     * @param reader reads the answer, of which it gets the last part and the whole body
     */
    private record Request(
            long bytesMax,
            boolean isHeld,
            BiFunction<ConnectionAnswer, byte[], Answer> reader,
            AtomicBoolean maybeSent,
            ByteArrayOutputStream body,
            CompletableFuture<Optional<Answer>> answer) {}

    /**
     * @param token with which the connection is opened
     * @param takesNewTokens if false, the connection sends no other token, and all requests count as sent with the first one
     */
    StandingConnection(Owner owner, TransportEnvironment environment, Optional<String> token, boolean takesNewTokens) {
        this.owner = owner;
        this.environment = environment;
        this.token = token;
        this.takesNewTokens = takesNewTokens;
    }

    /** Returns whether a request would count as sent with this token. */
    boolean takes(Optional<String> current) {
        return takesNewTokens || current.equals(token);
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
        return takesSingleRequests && underWay.size() < UNDER_WAY_MAX;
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
        var request = new Request(
                post.answerBytesMax(), heldNanos > 0, reader, new AtomicBoolean(), new ByteArrayOutputStream(), answer);
        long number;
        synchronized (this) {
            if (ended || leaving) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            idleTicks.set(0);
            requests++;
            number = requests;
            var newToken = "";
            if (takesNewTokens && !current.equals(token)) {
                token = current;
                newToken = current.orElse("");
            }
            underWay.put(number, request);
            var body = ByteBuffer.wrap(post.body());
            write(request, new ConnectionRequest(number, post.timeoutMillis(), 0, newToken, body).encode());
        }
        var timeout = later(post.timeoutNanos() + heldNanos + HttpExchange.GRACE_NANOS, () -> giveUp(number, answer));
        answer.whenComplete((given, never) -> timeout.run());
        return answer;
    }

    /** Adds the frames of a message to those that wait. The JDK writes one at a time, and never blocks. */
    private void write(Request request, byte[] whole) {
        for (int at = 0; at < whole.length; at += ConnectionRequest.FRAME_BYTES_MAX) {
            int end = Math.min(whole.length, at + ConnectionRequest.FRAME_BYTES_MAX);
            var frame = ByteBuffer.wrap(whole, at, end - at);
            written = written.thenCompose(socket -> {
                // In this order, a request that end() takes for unsent is never sent.
                request.maybeSent().set(true);
                return ended ? opened : socket.sendBinary(frame, end == whole.length);
            });
        }
        written.whenComplete((socket, failure) -> {
            if (failure != null) {
                broke(failure);
            }
        });
    }

    /** Keeps the server and proxies from closing a silent connection. */
    void ping() {
        opened.thenAccept(socket -> socket.sendPing(ByteBuffer.allocate(0)));
    }

    /** Refuses further requests, and closes the connection when the others are answered. */
    void leave() {
        synchronized (this) {
            leaving = true;
        }
        endIfUnused();
    }

    boolean hasEnded() {
        return ended;
    }

    /** Closes the connection at once. The outcome of requests that may have been sent is unknown. */
    void end(String reason) {
        end(reason, WebSocket::abort);
    }

    private void end(String reason, Consumer<WebSocket> closing) {
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
        }
        LOG.log(Level.DEBUG, () -> "a standing connection has ended: " + reason);
        opened.thenAccept(closing);
        owner.ended(this);
        for (var request : underWay.values()) {
            var maybeSent = request.maybeSent().get();
            request.answer().complete(maybeSent ? Optional.of(new Answer.NotServed(reason, true)) : Optional.empty());
        }
        underWay.clear();
    }

    /** Gives the server a second for the closing handshake (RFC 6455 §7.1.2). */
    private void sayGoodbye(WebSocket socket) {
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "");
        later(Liveness.TICK_NANOS, socket::abort);
    }

    /** After a close, the class loader may be closed, too, and could not load the classes for the message. */
    private void broke(Throwable failure) {
        if (!ended) {
            environment.callbacks().execute(() -> end(Reasons.of(failure)));
        }
    }

    @Override
    public void onOpen(WebSocket socket) {
        takesSingleRequests = socket.getSubprotocol().equals(SingleRequest.SUBPROTOCOL);
        socket.request(Long.MAX_VALUE);
        opened.complete(socket);
        tick();
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
        quietTicks.set(0);
        message.writeBytes(bytesOf(data));
        if (message.size() > MESSAGE_BYTES_MAX) {
            end("the endpoint has sent a message of more than " + MESSAGE_BYTES_MAX + " bytes");
        } else if (last) {
            var whole = message.toByteArray();
            message.reset();
            receive(whole);
        }
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onPong(WebSocket socket, ByteBuffer data) {
        quietTicks.set(0);
        return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
        end(
                "the server has closed the connection (" + (code + " " + Escaped.text(reason)).strip() + ")",
                this::sayGoodbye);
        return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable failure) {
        broke(failure);
    }

    private static byte[] bytesOf(ByteBuffer data) {
        var bytes = new byte[data.remaining()];
        data.get(bytes);
        return bytes;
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
        var body = request.body();
        body.writeBytes(bytesOf(part.body()));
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
        endIfUnused();
    }

    private void endIfUnused() {
        if (leaving && underWay.isEmpty()) {
            end("the client has closed the connection", this::sayGoodbye);
        }
    }

    /**
     * Sends pings while the server holds requests, and ends the connection if they get no answer: it may be dead although its
     * member lives.
     */
    private void tick() {
        if (ended) {
            return;
        }
        later(Liveness.TICK_NANOS, this::tick);
        if (underWay.values().stream().noneMatch(Request::isHeld)) {
            quietTicks.set(0);
            if (underWay.isEmpty() && idleTicks.incrementAndGet() >= IDLE_TICKS_MAX) {
                idleTicks.set(0);
                owner.idle(this);
            }
            return;
        }
        int quiet = quietTicks.incrementAndGet();
        if (quiet >= Liveness.QUIET_TICKS + Liveness.MISSED_TICKS) {
            end("it does not answer a ping");
        } else if (quiet == Liveness.QUIET_TICKS) {
            ping();
        }
    }

    private Runnable later(long nanos, Runnable task) {
        return environment.timer().after(nanos, () -> environment.callbacks().execute(task));
    }
}
