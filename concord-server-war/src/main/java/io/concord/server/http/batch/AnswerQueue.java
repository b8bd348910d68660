package io.concord.server.http.batch;

import io.concord.core.protocol.batch.ConnectionAnswer;
import jakarta.websocket.RemoteEndpoint;
import jakarta.websocket.SendResult;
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
    private final Runnable broken;

    // Guarded by this.
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private @Nullable Waiting current;
    private boolean closed;

    /** An answer of which some bytes have not been sent yet. */
    private record Waiting(ConnectionAnswer answer, Runnable done) {}

    /** @param broken runs when the client does not read in time, or the connection has failed */
    AnswerQueue(RemoteEndpoint.Async remote, Runnable broken) {
        this.remote = remote;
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
            send(added);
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

    private void send(Waiting next) {
        var answer = next.answer();
        var body = answer.body();
        var part = body.slice(body.position(), Math.min(body.remaining(), ConnectionAnswer.PART_BYTES_MAX));
        body.position(body.position() + part.remaining());
        var message = new ConnectionAnswer(
                answer.number(), answer.status(), answer.retryAfterSeconds(), !body.hasRemaining(), part);
        remote.sendBinary(ByteBuffer.wrap(message.encode()), result -> sent(next, result));
    }

    private void sent(Waiting last, SendResult result) {
        if (!result.isOK()) {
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
            send(next);
        }
    }
}
