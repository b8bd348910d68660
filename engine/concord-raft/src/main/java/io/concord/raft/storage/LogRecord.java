package io.concord.raft.storage;

import io.concord.core.format.FormatException;
import io.concord.raft.consensus.Entry;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * An entry in a segment: i32 length of the data, i32 checksum, i64 index, i64 term, i64 time, i64 index up to which the log was
 * synced when this was written, u8 kind, data. Big-endian. The checksum is the CRC32C (RFC 3720) of everything else in the
 * record, xor the position of the record in its file. So a copy of a record inside the data of an entry, or at a wrong position,
 * is not taken for a record.
 *
 * @param syncedIndex index up to which entries may have been acknowledged; a lower bound
 */
record LogRecord(Entry entry, long syncedIndex) {
    static final int HEAD_BYTES = 41;

    /** Size limit for the data of an entry. It is far above any command, so a larger length means damage. */
    static final int DATA_BYTES_MAX = 256 << 20;

    private static final int CRC_OFFSET = 4;
    private static final int INDEX_OFFSET = 8;
    private static final int TERM_OFFSET = INDEX_OFFSET + Long.BYTES;
    private static final int TIME_OFFSET = TERM_OFFSET + Long.BYTES;
    private static final int SYNCED_OFFSET = TIME_OFFSET + Long.BYTES;
    private static final int KIND_OFFSET = HEAD_BYTES - 1;

    static int bytes(Entry entry) {
        return HEAD_BYTES + entry.data().length;
    }

    /** @param position of the record in its file, in bytes */
    static void write(ByteBuffer out, Entry entry, long syncedIndex, int position) {
        var start = out.position();
        out.putInt(entry.data().length).putInt(0);
        out.putLong(entry.index()).putLong(entry.term()).putLong(entry.timeMillis());
        out.putLong(syncedIndex);
        out.put((byte) entry.kind().code()).put(entry.data());
        out.putInt(start + CRC_OFFSET, checksum(out, start, entry.data().length, position));
    }

    /**
     * Reads the record at a place in the buffer; null if there is none, or it is incomplete or damaged.
     *
     * @param position of the record in its file, in bytes
     * @throws FormatException if the record is intact, but this release does not know its kind
     */
    static @Nullable LogRecord read(ByteBuffer in, int start, int position) {
        var claimed = claimedBytes(in, start);
        if (claimed < 0 || claimed > in.limit() - start) {
            return null;
        }
        var length = (int) claimed - HEAD_BYTES;
        if (in.getInt(start + CRC_OFFSET) != checksum(in, start, length, position)) {
            return null;
        }
        var code = Byte.toUnsignedInt(in.get(start + KIND_OFFSET));
        var kind = Entry.Kind.of(code);
        if (kind == null) {
            throw new FormatException("entry " + index(in, start) + " at byte " + position + " has the unknown kind "
                    + code + ": a newer release wrote it; run that release");
        }
        var data = new byte[length];
        in.get(start + HEAD_BYTES, data);
        var term = in.getLong(start + TERM_OFFSET);
        var timeMillis = in.getLong(start + TIME_OFFSET);
        return new LogRecord(
                new Entry(index(in, start), term, timeMillis, kind, data), in.getLong(start + SYNCED_OFFSET));
    }

    /** Returns the index that a record states, even if the record is damaged. The buffer must have at least its head. */
    static long index(ByteBuffer in, int start) {
        return in.getLong(start + INDEX_OFFSET);
    }

    /**
     * Returns the length that a record states, even if the record is damaged; -1 if its head is incomplete or the length is
     * impossible.
     */
    static long claimedBytes(ByteBuffer in, int start) {
        if (in.limit() - start < HEAD_BYTES) {
            return -1;
        }
        var length = in.getInt(start);
        return length < 0 || length > DATA_BYTES_MAX ? -1 : HEAD_BYTES + (long) length;
    }

    private static int checksum(ByteBuffer buffer, int start, int length, int position) {
        var crc = new CRC32C();
        var view = buffer.duplicate();
        view.limit(start + CRC_OFFSET).position(start);
        crc.update(view);
        view.limit(start + HEAD_BYTES + length).position(start + INDEX_OFFSET);
        crc.update(view);
        return (int) crc.getValue() ^ position;
    }
}
