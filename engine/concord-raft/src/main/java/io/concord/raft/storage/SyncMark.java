package io.concord.raft.storage;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import java.io.IOException;

/**
 * The file {@code mark}: i64 index up to which the log was synced. It is written after each sync but not synced itself, so it is
 * a lower bound. Entries up to there may have been acknowledged. If the file is damaged, the records of the log tell nearly as
 * much.
 */
final class SyncMark {
    static final String NAME = "mark";

    private static final SmallFile FORMAT = new SmallFile(NAME, "CNMK", 1);

    private final DiskFile file;
    private long index;

    SyncMark(Disk disk) throws IOException {
        this.file = disk.open(NAME);
        // If a process was killed while it lowered the index, the change may be in the page cache only.
        file.sync();
        var synced = FORMAT.read(disk, WholeFile.readAll(file), ByteReader::i64);
        this.index = synced == null ? 0 : synced;
    }

    long index() {
        return index;
    }

    void raise(long synced) throws IOException {
        if (synced > index) {
            write(synced);
        }
    }

    /**
     * Lowers the index. This must be on disk before the log gets shorter, or the next start would report the removed entries as
     * missing.
     */
    void lower(long last) throws IOException {
        if (last < index) {
            write(last);
            file.sync();
        }
    }

    /** @param clean whether to sync the file */
    void close(boolean clean) throws IOException {
        if (clean) {
            file.sync();
        }
        file.close();
    }

    private void write(long value) throws IOException {
        file.write(FORMAT.encode(new ByteWriter().i64(value)), 0);
        index = value;
    }
}
