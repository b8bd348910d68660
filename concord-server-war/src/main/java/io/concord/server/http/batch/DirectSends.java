package io.concord.server.http.batch;

import jakarta.websocket.RemoteEndpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the short messages of a connection on the current thread, which saves two changes of threads. Such a send has no time
 * limit, so the message must fit into the socket's buffer, together with everything that the client may not have read. A client
 * proves how far it has read by answering a ping with random bytes (RFC 6455 §5.5.2).
 *
 * <p>Without these sends, a single caller gets a fifth fewer reads a second.
 */
final class DirectSends {
    /** Half of the smallest send buffer that common operating systems give to a socket. */
    static final int UNREAD_BYTES_MAX = 8 * 1024;

    static final int MESSAGE_BYTES_MAX = UNREAD_BYTES_MAX / 4;

    /** Maximum number of bytes that the frame and TLS add to a message. */
    private static final int OVERHEAD_BYTES = 64;

    private static final long HELD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RemoteEndpoint.Basic remote;
    private final Shared shared;

    // Guarded by this. Positions count the bytes since the connection was opened.
    private long sentPosition;
    private long readPosition;
    private long pingPosition;
    private @Nullable ByteBuffer unansweredPing;

    /**
     * The state that all connections of a node share.
     *
     * @param permits one for each thread that may send directly. They limit the harm if a buffer is full nevertheless, for example
     *     with the container's pongs.
     */
    record Shared(Semaphore permits, SecureRandom random, LongSupplier nanoTime) {}

    DirectSends(RemoteEndpoint.Basic remote, Shared shared) {
        this.remote = remote;
        this.shared = shared;
    }

    /**
     * Sends a message if that is safe. No other message may be under way.
     *
     * @return false if the caller must send it asynchronously
     */
    boolean trySend(byte[] message) throws IOException {
        if (message.length > MESSAGE_BYTES_MAX || !shared.permits().tryAcquire()) {
            return false;
        }
        long beganNanos = shared.nanoTime().getAsLong();
        var hasFailed = true;
        try {
            var isSent = send(message);
            hasFailed = false;
            return isSent;
        } finally {
            // If the container closes a connection whose send is held, it may lose a thread. That must not be
            // repeatable.
            if (!hasFailed || shared.nanoTime().getAsLong() - beganNanos < HELD_NANOS) {
                shared.permits().release();
            }
        }
    }

    /** Counts a message that is sent, in either way. */
    synchronized void count(byte[] message) {
        sentPosition += message.length + OVERHEAD_BYTES;
    }

    synchronized void onPong(ByteBuffer data) {
        if (data.equals(unansweredPing)) {
            readPosition = pingPosition;
            unansweredPing = null;
        }
    }

    private boolean send(byte[] message) throws IOException {
        var ping = duePing();
        if (ping != null) {
            // After long answers, the ping may exceed the limit. But this client has answered all earlier pings.
            remote.sendPing(ping);
        }
        if (!hasRoom(message)) {
            return false;
        }
        count(message);
        remote.sendBinary(ByteBuffer.wrap(message));
        return true;
    }

    private synchronized boolean hasRoom(byte[] message) {
        return sentPosition + message.length + OVERHEAD_BYTES - readPosition <= UNREAD_BYTES_MAX;
    }

    private synchronized @Nullable ByteBuffer duePing() {
        if (unansweredPing != null || sentPosition - readPosition < UNREAD_BYTES_MAX / 2) {
            return null;
        }
        var data = new byte[Long.BYTES];
        shared.random().nextBytes(data);
        count(data);
        pingPosition = sentPosition;
        unansweredPing = ByteBuffer.wrap(data);
        return ByteBuffer.wrap(data.clone());
    }
}
