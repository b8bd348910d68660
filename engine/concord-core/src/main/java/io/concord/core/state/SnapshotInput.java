package io.concord.core.state;

import io.concord.core.format.ByteReader;
import io.concord.core.format.Format;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/** The frames of a snapshot, between its preamble and its checksum. The memory for a frame is allocated as its bytes arrive. */
final class SnapshotInput {
    private final CheckedInputStream in;
    private final int version;
    private final EntryInterner entries = new EntryInterner();

    SnapshotInput(InputStream in, FormatVersions known) throws IOException {
        this.in = new CheckedInputStream(new BufferedInputStream(in), new CRC32C());
        this.version = readPreamble(known);
    }

    EntryInterner entries() {
        return entries;
    }

    boolean hasHistory() {
        return version >= HistoryFrames.SNAPSHOT_VERSION;
    }

    boolean hasCaches() {
        return version >= SnapshotFormat.FIRST_VERSION_WITH_CACHES;
    }

    boolean hasSubscribers() {
        return version >= SnapshotFormat.FIRST_VERSION_WITH_SUBSCRIBERS;
    }

    boolean hasModes() {
        return version >= SnapshotFormat.FIRST_VERSION_WITH_MODES;
    }

    /** Reads a frame that has exactly this content. */
    <T> T read(Function<ByteReader, T> content) throws IOException {
        var frame = frame();
        var value = content.apply(frame);
        frame.expectEnd();
        return value;
    }

    private int readPreamble(FormatVersions known) throws IOException {
        if (!Arrays.equals(readBytes(SnapshotFormat.MAGIC.length), SnapshotFormat.MAGIC)) {
            throw new FormatException("snapshot does not begin with CNCDSNAP; this is not a snapshot of Concord");
        }
        return new ByteReader(SnapshotFormat.NAME, readBytes(1)).version(known, Format.SNAPSHOT);
    }

    void readTrailer() throws IOException {
        int computed = (int) in.getChecksum().getValue();
        int stored = ByteBuffer.wrap(readBytes(Integer.BYTES)).getInt();
        if (stored != computed) {
            throw new FormatException(String.format(
                    Locale.ROOT,
                    "snapshot has the checksum %08x, but its bytes have %08x: it is damaged",
                    stored,
                    computed));
        }
        require(in.read() < 0, "bytes after its end");
    }

    ByteReader frame() throws IOException {
        int length = ByteBuffer.wrap(readBytes(Integer.BYTES)).getInt();
        require(
                length >= 0 && length <= SnapshotFormat.FRAME_BYTES_MAX,
                "a frame of " + length + " bytes; the limit is " + SnapshotFormat.FRAME_BYTES_MAX);
        return new ByteReader(SnapshotFormat.NAME, readBytes(length)).interning(entries);
    }

    /** Reads piece by piece, so that a wrong length does not allocate more memory than there are bytes. */
    private byte[] readBytes(int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        require(
                bytes.length == length,
                "an incomplete end: only " + bytes.length + " of " + length + " bytes are there");
        return bytes;
    }

    static <T extends Comparable<T>> boolean isAfter(@Nullable T last, T next) {
        return last == null || last.compareTo(next) < 0;
    }

    static void require(boolean holds, String violation) {
        if (!holds) {
            throw new FormatException("snapshot has " + violation);
        }
    }
}
