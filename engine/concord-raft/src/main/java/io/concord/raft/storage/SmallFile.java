package io.concord.raft.storage;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The common format of the small files: four bytes magic, u8 format version, i32 length of the content, the content, and a CRC32C
 * (RFC 3720) of all bytes before it.
 *
 * @param name of the file
 */
record SmallFile(String name, String magic, int version) {
    private static final int HEAD_BYTES = 9;
    private static final int VERSION_AT = 4;

    ByteBuffer encode(ByteWriter content) {
        var out = new ByteWriter(64);
        for (var i = 0; i < 4; i++) {
            out.u8(magic.charAt(i));
        }
        out.u8(version).bytes(content.toByteArray());
        return ByteBuffer.wrap(out.i32(crc(out.toByteArray(), out.size())).toByteArray());
    }

    /** Returns the format version in the bytes of an intact file. */
    static int version(byte[] bytes) {
        return Byte.toUnsignedInt(bytes[VERSION_AT]);
    }

    /**
     * Reads the content; null if the bytes are not an intact file of this kind. Ignores any bytes after the file.
     *
     * @throws StorageDamagedException if the file is intact, but does not follow this format
     */
    <T> @Nullable T read(Disk disk, byte[] bytes, Function<ByteReader, T> content) {
        try {
            var in = decode(name, magic, bytes, found -> {
                if (found != version) {
                    throw FormatException.unknownVersion(name, found, version);
                }
            });
            return in == null ? null : content.apply(in);
        } catch (FormatException e) {
            throw new StorageDamagedException(disk.name() + "/" + name, e);
        }
    }

    /**
     * Returns the content of a file that may have one of several versions; null if the bytes are not an intact file of this kind.
     *
     * @param requireKnown throws an exception if it does not know the version
     */
    static @Nullable ByteReader decode(String what, String magic, byte[] bytes, IntConsumer requireKnown) {
        if (bytes.length < HEAD_BYTES + Integer.BYTES) {
            return null;
        }
        var in = ByteBuffer.wrap(bytes);
        for (var i = 0; i < 4; i++) {
            if (in.get() != magic.charAt(i)) {
                return null;
            }
        }
        var found = Byte.toUnsignedInt(in.get());
        var length = in.getInt();
        if (length < 0 || length > bytes.length - HEAD_BYTES - Integer.BYTES) {
            return null;
        }
        var end = HEAD_BYTES + length;
        if (in.getInt(end) != crc(bytes, end)) {
            return null;
        }
        requireKnown.accept(found);
        return new ByteReader(what, bytes, HEAD_BYTES, length);
    }

    private static int crc(byte[] bytes, int length) {
        var crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
