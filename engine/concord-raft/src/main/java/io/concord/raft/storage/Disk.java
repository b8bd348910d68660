package io.concord.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A directory, reduced to the operations that the storage needs, so that tests can simulate crashes. */
public interface Disk {
    /** Returns the names of the files, in no particular order. */
    List<String> list() throws IOException;

    /** Opens a file for reading and writing. Creates it if it does not exist. */
    DiskFile open(String name) throws IOException;

    void delete(String name) throws IOException;

    /** Renames a file atomically. Replaces a file that has the new name. */
    void rename(String from, String to) throws IOException;

    /** Returns once created, renamed and deleted files survive a loss of power. */
    void sync() throws IOException;

    /**
     * Locks the directory for this process.
     *
     * @throws IOException if it is locked already
     */
    Closeable lock() throws IOException;

    /** Returns a buffer that the files of this disk can write without copying it first. */
    ByteBuffer buffer(int bytes);

    /** Returns the free space; {@link Long#MAX_VALUE} if it is not known. */
    default long freeBytes() {
        return Long.MAX_VALUE;
    }

    /** Returns the name of the directory for messages. */
    String name();
}
