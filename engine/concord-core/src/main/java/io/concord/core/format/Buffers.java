package io.concord.core.format;

import java.nio.ByteBuffer;

/** Copies the content of buffers. */
public final class Buffers {
    private Buffers() {}

    /** Returns a copy of the bytes between the position and the limit. Does not move the buffer's position. */
    public static byte[] remaining(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
