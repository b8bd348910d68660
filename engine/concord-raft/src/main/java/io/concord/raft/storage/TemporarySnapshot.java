package io.concord.raft.storage;

import java.io.IOException;

/** The temporary file of a snapshot that is being written. The storage renames a complete file, and the next start deletes any other. */
abstract class TemporarySnapshot implements AutoCloseable {
    private static final long RESERVE_BYTES_MAX = 16 << 20;

    final Disk disk;
    final DiskFile file;
    private final String temporaryName;

    /** The disk space that must stay free, because the log grows while the snapshot is written. */
    private final long reserveBytes;

    TemporarySnapshot(Disk disk, String name) throws IOException {
        this.disk = disk;
        this.temporaryName = name + SnapshotFormat.TEMPORARY_SUFFIX;
        this.file = disk.open(temporaryName);
        file.truncate(0);
        // A small snapshot may still be written to a nearly full disk, because it replaces a part of the log.
        this.reserveBytes = Math.min(RESERVE_BYTES_MAX, disk.freeBytes() / 2);
    }

    final String temporaryName() {
        return temporaryName;
    }

    /** @throws IOException if writing this number of bytes would leave less than {@link #reserveBytes} free */
    final void requireSpace(long bytes) throws IOException {
        if (disk.freeBytes() - bytes < reserveBytes) {
            throw new IOException("it would leave less than " + reserveBytes + " bytes of the disk for the log");
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // Ignored: nothing depends on this temporary file.
        }
    }

    /** Abandons the snapshot, and deletes its file at once. */
    public void discard() {
        close();
        try {
            disk.delete(temporaryName);
        } catch (IOException e) {
            // The next start deletes it.
        }
    }
}
