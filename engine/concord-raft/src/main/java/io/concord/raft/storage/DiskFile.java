package io.concord.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file with random access. */
public interface DiskFile extends Closeable {
    /** Reads until the buffer is full or the file ends. Returns the number of bytes. */
    int read(ByteBuffer into, long position) throws IOException;

    /** Writes all remaining bytes of the buffer. */
    void write(ByteBuffer from, long position) throws IOException;

    /** Writes a part of a large file, and syncs after every 8 MiB. One sync of gigabytes would hold up the syncs of the log. */
    default void writeSyncing(ByteBuffer from, long position) throws IOException {
        long end = position + from.remaining();
        write(from, position);
        if (end >> 23 != position >> 23) {
            sync();
        }
    }

    void truncate(long size) throws IOException;

    long size() throws IOException;

    /** Returns once the content and the size survive a loss of power. */
    void sync() throws IOException;
}
