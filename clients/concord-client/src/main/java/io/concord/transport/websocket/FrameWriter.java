package io.concord.transport.websocket;

import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Writes the messages of a WebSocket in order, and never makes their sender wait. The sender's own thread writes a message if it
 * fits into the socket's buffer, together with everything that the server may not have read. Otherwise another thread does.
 */
public final class FrameWriter {
    /** Half of the smallest send buffer that common operating systems give to a socket. */
    static final int UNREAD_BYTES_MAX = 8 * 1024;

    private final OutputStream out;
    private final Executor aside;
    private final Consumer<IOException> whenBroken;
    private final SecureRandom masks = new SecureRandom();

    // Guarded by this. Positions count the bytes since the connection was opened.
    private final ArrayDeque<Outgoing> waiting = new ArrayDeque<>();
    private long takenPosition;
    private long readPosition;
    private boolean isWriting;
    private boolean closed;

    /** A message for the server. */
    public final class Outgoing {
        private byte[] frames;

        /** Guarded by the writer; 0 until a thread begins to write the message. */
        private long endPosition;

        private Outgoing(byte[] frames) {
            this.frames = frames;
        }

        /** Writes the message after all earlier ones. Does nothing if the writer is closed. */
        public void send() {
            queue();
            flush();
        }

        /** Gives the message its place. Does not write, so the caller may hold a lock; it must call {@link #flush} afterwards. */
        public void queue() {
            synchronized (FrameWriter.this) {
                if (!closed) {
                    waiting.add(this);
                }
            }
        }

        /** Records that the server has read this message, and therefore all earlier ones. */
        public void wasRead() {
            synchronized (FrameWriter.this) {
                readPosition = Math.max(readPosition, endPosition);
            }
        }

        /** Returns whether the server may have received the message. Once the writer is closed, the result is final. */
        public boolean maybeSent() {
            synchronized (FrameWriter.this) {
                return endPosition > 0;
            }
        }
    }

    /**
     * @param aside has threads that may block
     * @param whenBroken must close the writer
     */
    public FrameWriter(OutputStream out, Executor aside, Consumer<IOException> whenBroken) {
        this.out = out;
        this.aside = aside;
        this.whenBroken = whenBroken;
    }

    public Outgoing message(int opcode, byte[] payload) {
        return new Outgoing(Frames.encode(opcode, payload, masks::nextInt));
    }

    /** Returns the number of messages that wait to be written. */
    public synchronized int waiting() {
        return waiting.size();
    }

    /** Begins to write the queued messages, unless another thread does so. */
    public void flush() {
        synchronized (this) {
            if (isWriting) {
                return;
            }
            isWriting = true;
        }
        if (!write(UNREAD_BYTES_MAX)) {
            aside.execute(() -> write(Long.MAX_VALUE));
        }
    }

    /** Drops the messages that wait, and sends a Close frame with this status as the last one (RFC 6455 §5.5.1). */
    public void close(int status) {
        synchronized (this) {
            closed = true;
            waiting.clear();
            waiting.add(message(Frames.CLOSE, new byte[] {(byte) (status >> Byte.SIZE), (byte) status}));
            if (isWriting) {
                return;
            }
            isWriting = true;
        }
        // The caller is about to close the socket, so no thread may wait for a server that reads nothing.
        write(UNREAD_BYTES_MAX);
    }

    /** Writes messages within a limit. Returns false if some are left. */
    private boolean write(long unreadBytesMax) {
        while (true) {
            byte[] frames;
            synchronized (this) {
                var next = waiting.peek();
                if (next == null) {
                    isWriting = false;
                    return true;
                }
                if (takenPosition + next.frames.length - readPosition > unreadBytesMax) {
                    return false;
                }
                frames = take(waiting.remove());
            }
            try {
                out.write(frames);
            } catch (IOException e) {
                aside.execute(() -> whenBroken.accept(e));
                return true;
            }
        }
    }

    private byte[] take(Outgoing message) {
        var frames = message.frames;
        takenPosition += frames.length;
        message.endPosition = takenPosition;
        // The message is kept until its answer comes, which needs only the position.
        message.frames = new byte[0];
        return frames;
    }
}
