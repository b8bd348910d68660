package io.concord.server.http.batch;

import io.concord.core.protocol.batch.ConnectionAnswer;
import jakarta.websocket.RemoteEndpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends the answers of a connection, one message at a time, because the container refuses a second one. A long answer is sent in
 * parts, with parts of others between them. No thread waits for the client.
 */
final class AnswerQueue {
    private final RemoteEndpoint.Async remote;
    private final DirectSends direct;
    private final Runnable broken;

    // Guarded by this.
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private @Nullable Waiting current;
    private boolean closed;

    /** An answer of which some bytes have not been sent yet. */
    private record Waiting(ConnectionAnswer answer, Runnable done) {}

    /** @param broken runs when the client does not read in time, or the connection has failed */
    AnswerQueue(RemoteEndpoint.Async remote, DirectSends direct, Runnable broken) {
        this.remote = remote;
        this.direct = direct;
        this.broken = broken;
    }

    /** @param done runs once: when the answer has been sent, or will not be sent */
    void add(ConnectionAnswer answer, Runnable done) {
        var added = new Waiting(answer, done);
        boolean isNext;
        synchronized (this) {
            isNext = current == null && !closed;
            if (isNext) {
                current = added;
            } else if (!closed) {
                waiting.add(added);
                return;
            }
        }
        if (isNext) {
            sendFirst(added);
        } else {
            done.run();
        }
    }

    /** Drops all answers. */
    void close() {
        List<Waiting> dropped;
        synchronized (this) {
            closed = true;
            if (current != null) {
                waiting.add(current);
                current = null;
            }
            dropped = List.copyOf(waiting);
            waiting.clear();
        }
        dropped.forEach(answer -> answer.done().run());
    }

    /** Only the thread that has added an answer sends directly, so that it does not go on with the answers of others. */
    private void sendFirst(Waiting first) {
        var message = nextPart(first);
        boolean isSent;
        try {
            isSent = direct.trySend(message);
        } catch (IOException | IllegalStateException e) {
            sent(first, false);
            return;
        }
        if (isSent) {
            sent(first, true);
        } else {
            sendLater(first, message);
        }
    }

    private void sendLater(Waiting next, byte[] message) {
        direct.count(message);
        remote.sendBinary(ByteBuffer.wrap(message), result -> sent(next, result.isOK()));
    }

    private static byte[] nextPart(Waiting next) {
        var answer = next.answer();
        var body = answer.body();
        var part = body.slice(body.position(), Math.min(body.remaining(), ConnectionAnswer.PART_BYTES_MAX));
        body.position(body.position() + part.remaining());
        var message = new ConnectionAnswer(
                answer.number(), answer.status(), answer.retryAfterSeconds(), !body.hasRemaining(), part);
        return message.encode();
    }

    private void sent(Waiting last, boolean isOk) {
        if (!isOk) {
            broken.run();
            return;
        }
        var isWhole = !last.answer().body().hasRemaining();
        Waiting next;
        synchronized (this) {
            if (closed) {
                return;
            }
            if (!isWhole) {
                waiting.add(last);
            }
            next = waiting.poll();
            current = next;
        }
        if (isWhole) {
            last.done().run();
        }
        if (next != null) {
            sendLater(next, nextPart(next));
        }
    }
}
