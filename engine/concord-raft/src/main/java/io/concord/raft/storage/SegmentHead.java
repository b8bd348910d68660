package io.concord.raft.storage;

import io.concord.core.format.Format;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The head of a segment: eight bytes magic, u8 format version, i64 index of the first entry, i64 term and i64 time of the entry
 * before it, i32 CRC32C (RFC 3720) of all these. Big-endian.
 *
 * @param version format version of the whole segment
 * @param previousTerm 0 if there is no previous entry
 * @param previousTimeMillis 0 if there is no previous entry
 */
record SegmentHead(int version, long firstIndex, long previousTerm, long previousTimeMillis) {
    static final int BYTES = 37;

    private static final byte[] MAGIC = {'C', 'N', 'R', 'A', 'F', 'T', 'L', 'G'};

    ByteBuffer encode() {
        var head = ByteBuffer.allocate(BYTES);
        head.put(MAGIC)
                .put((byte) version)
                .putLong(firstIndex)
                .putLong(previousTerm)
                .putLong(previousTimeMillis);
        var crc = new CRC32C();
        crc.update(head.array(), 0, head.position());
        return head.putInt((int) crc.getValue()).flip();
    }

    /**
     * Reads the head of a file; null if it is damaged or missing.
     *
     * @throws FormatException if this release does not read its version
     */
    static @Nullable SegmentHead read(DiskFile file, FormatVersions known) throws IOException {
        var found = ByteBuffer.allocate(BYTES);
        file.read(found, 0);
        var version = Byte.toUnsignedInt(found.get(MAGIC.length));
        var whole = Arrays.equals(MAGIC, Arrays.copyOf(found.array(), MAGIC.length)) && version > 0;
        if (whole) {
            known.readable(Format.LOG_SEGMENT, version);
        }
        found.position(MAGIC.length + 1);
        var head = new SegmentHead(version, found.getLong(), found.getLong(), found.getLong());
        return Arrays.equals(found.array(), head.encode().array()) ? head : null;
    }
}
