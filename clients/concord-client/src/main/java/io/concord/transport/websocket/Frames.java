package io.concord.transport.websocket;

import io.concord.core.protocol.batch.ConnectionRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntSupplier;

/** The client's side of the frames of a WebSocket (RFC 6455 §5), without extensions and without text. */
public final class Frames {
    public static final int BINARY = 2;
    public static final int CLOSE = 8;
    public static final int PING = 9;
    public static final int PONG = 10;

    // The statuses of a Close frame (§7.4.1).
    public static final int NORMAL_CLOSURE = 1000;
    public static final int GOING_AWAY = 1001;
    public static final int PROTOCOL_ERROR = 1002;

    private static final int CONTINUATION = 0;
    private static final int LAST = 0x80;
    private static final int MASKED = 0x80;
    private static final int SHORT_BYTES_MAX = 125;
    private static final int LENGTH_OF_16_BITS = 126;
    private static final int LENGTH_OF_64_BITS = 127;
    private static final int HEAD_BYTES_MAX = 14;
    private static final byte[] NONE = {};

    private final DataInputStream in;
    private final int messageBytesMax;

    /** The frames of a message that has not arrived completely. Control frames may come between them. */
    private byte[] begun = NONE;

    private boolean hasBegun;

    /** A whole binary message, or a control frame. */
    // Justification: the reader hands the array over, and messages are not compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Message(int opcode, byte[] payload) {}

    public Frames(DataInputStream in, int messageBytesMax) {
        this.in = in;
        this.messageBytesMax = messageBytesMax;
    }

    /**
     * Returns the frames of a message, each of a size that the server accepts.
     *
     * @param masks must be unpredictable, so that a payload cannot look like a request to a proxy (§10.3)
     */
    static byte[] encode(int opcode, byte[] payload, IntSupplier masks) {
        int count = 1 + payload.length / ConnectionRequest.FRAME_BYTES_MAX;
        var frames = new byte[payload.length + count * HEAD_BYTES_MAX];
        var out = ByteBuffer.wrap(frames);
        int at = 0;
        do {
            int bytes = Math.min(payload.length - at, ConnectionRequest.FRAME_BYTES_MAX);
            out.put((byte) ((at + bytes == payload.length ? LAST : 0) | (at == 0 ? opcode : CONTINUATION)));
            putLength(out, bytes);
            out.putInt(masks.getAsInt()).put(payload, at, bytes);
            mask(frames, out.position() - bytes, out.position());
            at += bytes;
        } while (at < payload.length);
        return Arrays.copyOf(frames, out.position());
    }

    /**
     * Waits for the next message. Only one thread may read.
     *
     * @throws ProtocolException if the server breaks the protocol, or sends text or too long a message
     */
    public Message read() throws IOException {
        while (true) {
            int first = in.readUnsignedByte();
            long bytes = length();
            if (first == (LAST | PING) || first == (LAST | PONG) || first == (LAST | CLOSE)) {
                return new Message(first & ~LAST, append(NONE, bytes, SHORT_BYTES_MAX));
            }
            if ((first & ~LAST) != (hasBegun ? CONTINUATION : BINARY)) {
                throw new ProtocolException(
                        "the endpoint has sent an unexpected frame, 0x" + Integer.toHexString(first));
            }
            var payload = append(begun, bytes, messageBytesMax);
            hasBegun = (first & LAST) == 0;
            begun = hasBegun ? payload : NONE;
            if (!hasBegun) {
                return new Message(BINARY, payload);
            }
        }
    }

    private long length() throws IOException {
        int second = in.readUnsignedByte();
        if ((second & MASKED) != 0) {
            throw new ProtocolException("the endpoint has sent a masked frame");
        }
        return switch (second) {
            case LENGTH_OF_16_BITS -> in.readUnsignedShort();
            case LENGTH_OF_64_BITS -> in.readLong();
            default -> second;
        };
    }

    private byte[] append(byte[] before, long bytes, int bytesMax) throws IOException {
        if (bytes < 0 || bytes > bytesMax - before.length) {
            throw new ProtocolException("the endpoint has sent a message of more than " + bytesMax + " bytes");
        }
        var longer = Arrays.copyOf(before, before.length + (int) bytes);
        in.readFully(longer, before.length, (int) bytes);
        return longer;
    }

    private static void putLength(ByteBuffer out, int bytes) {
        if (bytes <= SHORT_BYTES_MAX) {
            out.put((byte) (MASKED | bytes));
        } else if (bytes <= Character.MAX_VALUE) {
            out.put((byte) (MASKED | LENGTH_OF_16_BITS)).putShort((short) bytes);
        } else {
            out.put((byte) (MASKED | LENGTH_OF_64_BITS)).putLong(bytes);
        }
    }

    /** Masks the bytes between two positions with the four bytes before them. */
    private static void mask(byte[] frames, int from, int to) {
        for (int i = 0; i < to - from; i++) {
            frames[from + i] ^= frames[from - Integer.BYTES + (i & 3)];
        }
    }
}
