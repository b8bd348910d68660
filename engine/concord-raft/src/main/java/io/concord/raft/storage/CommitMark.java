package io.concord.raft.storage;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The file {@code committed}: i64 index up to which the log is known to be committed. At start, a member applies the log up to
 * this index without a leader. The file has two slots. One is synced before the other is written, so a torn write leaves the
 * older index.
 */
final class CommitMark {
    static final String NAME = "committed";
    static final int SLOT_BYTES = 4_096;

    private static final SmallFile FORMAT = new SmallFile(NAME, "CNCM", 1);

    private final DiskFile file;
    private long index;
    private boolean writesLast;
    private boolean dirty;

    CommitMark(Disk disk) throws IOException {
        this.file = disk.open(NAME);
        // The last write of a killed process may be in the page cache only.
        file.sync();
        var bytes = new byte[2 * SLOT_BYTES];
        file.read(ByteBuffer.wrap(bytes), 0);
        var first = slot(disk, Arrays.copyOf(bytes, SLOT_BYTES));
        var last = slot(disk, Arrays.copyOfRange(bytes, SLOT_BYTES, 2 * SLOT_BYTES));
        this.index = Math.max(first, last);
        this.writesLast = first > last;
    }

    /** Returns the index; 0 if none is known. */
    long index() {
        return index;
    }

    /** Raises the index. The change survives a crash of the process at once, and a loss of power after {@link #sync}. */
    void raise(long committed) throws IOException {
        if (committed > index) {
            file.write(FORMAT.encode(new ByteWriter().i64(committed)), writesLast ? SLOT_BYTES : 0);
            index = committed;
            dirty = true;
        }
    }

    /** Syncs the index. Costs nothing if it has not changed. */
    void sync() throws IOException {
        if (dirty) {
            file.sync();
            writesLast = !writesLast;
            dirty = false;
        }
    }

    void close(boolean clean) throws IOException {
        if (clean) {
            sync();
        }
        file.close();
    }

    private static long slot(Disk disk, byte[] bytes) {
        var committed = FORMAT.read(disk, bytes, ByteReader::i64);
        return committed == null ? 0 : committed;
    }
}
