package io.concord.raft.storage;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.Format;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.SnapshotMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The format of a snapshot file, {@code snapshot-<index>.snap}: a head in the format of {@link SmallFile} (i64 index, i64 term,
 * i64 time, bytes membership), the content, and a tail: i64 length of the content, i32 CRC32C (RFC 3720) of all bytes before it.
 */
final class SnapshotFormat {
    static final int TAIL_BYTES = Long.BYTES + Integer.BYTES;
    static final String TEMPORARY_SUFFIX = ".tmp";

    private static final String PREFIX = "snapshot-";
    private static final String SUFFIX = ".snap";
    private static final Pattern NAME = Pattern.compile("snapshot-[0-9]{20}\\.snap");
    private static final String MAGIC = "CNSN";
    private static final int HEAD_BYTES_MAX = 1 << 20;

    /**
     * The head and the tail of a snapshot file.
     *
     * @param headBytes size of the head; the content begins there
     */
    record Frame(int version, SnapshotMark mark, int headBytes, long contentBytes, int crc) {}

    private SnapshotFormat() {}

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static String name(long index) {
        return PREFIX + String.format(Locale.ROOT, "%020d", index) + SUFFIX;
    }

    static ByteBuffer head(int version, SnapshotMark mark) {
        var content = new ByteWriter().i64(mark.index()).i64(mark.term()).i64(mark.timeMillis());
        return new SmallFile(Format.SNAPSHOT_FILE.text(), MAGIC, version).encode(content.bytes(mark.membership()));
    }

    /**
     * Reads the head and the tail, but not the content.
     *
     * @throws FormatException if head, length or tail are not those of a snapshot
     */
    static Frame frame(DiskFile file, FormatVersions known) throws IOException {
        var size = file.size();
        var buffer = ByteBuffer.allocate((int) Math.min(size, HEAD_BYTES_MAX));
        file.read(buffer, 0);
        var mark = mark(SmallFile.decode(
                Format.SNAPSHOT_FILE.text(),
                MAGIC,
                buffer.array(),
                found -> known.readable(Format.SNAPSHOT_FILE, found)));
        var version = SmallFile.version(buffer.array());
        var headBytes = head(version, mark).remaining();
        var tail = ByteBuffer.allocate(TAIL_BYTES);
        file.read(tail, Math.max(0, size - TAIL_BYTES));
        var contentBytes = tail.getLong(0);
        if (contentBytes != size - headBytes - TAIL_BYTES) {
            throw new FormatException(
                    "snapshot has " + size + " bytes, which does not match its tail: it is truncated or damaged");
        }
        return new Frame(version, mark, headBytes, contentBytes, tail.getInt(Long.BYTES));
    }

    private static SnapshotMark mark(@Nullable ByteReader in) {
        if (in == null) {
            throw new FormatException("snapshot has a damaged head");
        }
        return new SnapshotMark(in.i64(), in.i64(), in.i64(), in.byteArray());
    }
}
