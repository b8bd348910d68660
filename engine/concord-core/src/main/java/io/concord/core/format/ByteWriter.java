package io.concord.core.format;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A growing buffer that writes the primitives of every format: big-endian numbers, strings with a u16 length in bytes, and byte
 * sequences with an i32 length. A value that does not fit its field is a fault of the caller and causes an {@link
 * IllegalArgumentException}. Not thread-safe.
 */
public final class ByteWriter {
    private static final int CAPACITY_BYTES_DEFAULT = 128;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private byte[] buffer;
    private int size;

    public ByteWriter() {
        this(CAPACITY_BYTES_DEFAULT);
    }

    public ByteWriter(int capacityBytes) {
        this.buffer = new byte[capacityBytes];
    }

    public ByteWriter u8(int value) {
        requireRange(value, 0xff);
        reserve(1);
        buffer[size++] = (byte) value;
        return this;
    }

    public ByteWriter u16(int value) {
        requireRange(value, 0xffff);
        reserve(2);
        buffer[size++] = (byte) (value >>> 8);
        buffer[size++] = (byte) value;
        return this;
    }

    public ByteWriter i32(int value) {
        reserve(Integer.BYTES);
        INTS.set(buffer, size, value);
        size += Integer.BYTES;
        return this;
    }

    /** Writes a u16 count and the elements. */
    public <T> ByteWriter list(List<T> elements, BiConsumer<ByteWriter, T> element) {
        u16(elements.size());
        elements.forEach(one -> element.accept(this, one));
        return this;
    }

    public ByteWriter i64(long value) {
        reserve(Long.BYTES);
        LONGS.set(buffer, size, value);
        size += Long.BYTES;
        return this;
    }

    /** Writes one byte, 1 for true and 0 for false. */
    public ByteWriter bool(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** Writes a u16 length and the UTF-8 bytes of a well-formed text of at most 65,535 bytes. */
    public ByteWriter string(String text) {
        if (Utf8.firstLoneSurrogate(text) >= 0) {
            throw new IllegalArgumentException("text has a lone surrogate at index " + Utf8.firstLoneSurrogate(text));
        }
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        u16(utf8.length).reserve(utf8.length);
        System.arraycopy(utf8, 0, buffer, size, utf8.length);
        size += utf8.length;
        return this;
    }

    /** Writes an i32 length and the bytes. */
    public ByteWriter bytes(byte[] bytes) {
        return bytes(ByteBuffer.wrap(bytes));
    }

    /** Writes an i32 length and the remaining bytes of the source, whose position does not change. */
    public ByteWriter bytes(ByteBuffer source) {
        return i32(source.remaining()).raw(source);
    }

    /** Writes the remaining bytes of the source without a length. The position of the source does not change. */
    public ByteWriter raw(ByteBuffer source) {
        int length = source.remaining();
        reserve(length);
        source.duplicate().get(buffer, size, length);
        size += length;
        return this;
    }

    /** Empties the buffer, and keeps its capacity. */
    public ByteWriter clear() {
        size = 0;
        return this;
    }

    public int size() {
        return size;
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(buffer, size);
    }

    /** Writes the contents of the buffer to a stream without copying them. */
    public void writeTo(OutputStream out) throws IOException {
        out.write(buffer, 0, size);
    }

    private void reserve(int bytes) {
        int needed = Math.addExact(size, bytes);
        if (needed > buffer.length) {
            long doubled = Math.min(2L * buffer.length, Integer.MAX_VALUE - Long.BYTES);
            buffer = Arrays.copyOf(buffer, (int) Math.max(doubled, needed));
        }
    }

    private static void requireRange(int value, int max) {
        if (value < 0 || value > max) {
            throw new IllegalArgumentException("field has the value " + value + "; the limit is " + max);
        }
    }
}
