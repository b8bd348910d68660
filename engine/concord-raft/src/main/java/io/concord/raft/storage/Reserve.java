package io.concord.raft.storage;

import java.io.IOException;

/** The disk space that a snapshot must leave free, because the log grows while the snapshot is written. */
final class Reserve {
    private static final long BYTES_MAX = 16 << 20;

    private final Disk disk;
    private final long bytes;

    Reserve(Disk disk) {
        this.disk = disk;
        // A small snapshot may still be written to a nearly full disk, because it replaces a part of the log.
        this.bytes = Math.min(BYTES_MAX, disk.freeBytes() / 2);
    }

    /**
     * Checks that the reserve stays free when this number of bytes is written.
     *
     * @throws IOException if it does not
     */
    void requireBeside(long more) throws IOException {
        if (disk.freeBytes() - more < bytes) {
            throw new IOException("it would leave less than " + bytes + " bytes of the disk for the log");
        }
    }
}
