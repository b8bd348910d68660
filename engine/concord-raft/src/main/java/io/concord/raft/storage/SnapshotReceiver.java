package io.concord.raft.storage;

import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.SnapshotMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Receives a peer's snapshot file in pieces, under a temporary name. */
public final class SnapshotReceiver implements AutoCloseable {
    static final String TEMPORARY_NAME = "received.snap" + SnapshotFormat.TEMPORARY_SUFFIX;

    private final Disk disk;
    private final FormatVersions known;
    private final DiskFile file;
    private final long totalBytes;
    private final Reserve reserve;
    private long received;
    private @Nullable SnapshotMark mark;

    /** @param totalBytes size of the complete file */
    SnapshotReceiver(Disk disk, FormatVersions known, long totalBytes) throws IOException {
        this.disk = disk;
        this.known = known;
        this.totalBytes = totalBytes;
        this.file = disk.open(TEMPORARY_NAME);
        file.truncate(0);
        this.reserve = new Reserve(disk);
    }

    /** Returns the number of bytes received, which is the position of the next piece. */
    public long received() {
        return received;
    }

    /**
     * Writes the next piece.
     *
     * @throws IOException if it cannot be written, or if the rest of the file does not fit on the disk
     */
    public void write(long offset, byte[] bytes) throws IOException {
        if (offset != received) {
            throw new IllegalArgumentException("piece at byte " + offset + " does not follow byte " + received);
        }
        reserve.requireBeside(totalBytes - received);
        file.writeSyncing(ByteBuffer.wrap(bytes), offset);
        received += bytes.length;
    }

    /**
     * Syncs and verifies the complete file.
     *
     * @throws FormatException if it is not an intact snapshot; the file is then deleted
     */
    public void complete() throws IOException {
        file.sync();
        file.close();
        try (var source = SnapshotSource.open(disk, TEMPORARY_NAME, known)) {
            source.verify();
            mark = source.mark();
        } catch (FormatException e) {
            disk.delete(TEMPORARY_NAME);
            throw e;
        }
    }

    /** @throws IllegalStateException if the snapshot is not complete */
    SnapshotMark mark() {
        if (mark == null) {
            throw new IllegalStateException("the snapshot has not been received completely");
        }
        return mark;
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // Ignored: nothing depends on this temporary file.
        }
    }

    /** Cancels the transfer and deletes the file. */
    public void discard() {
        close();
        try {
            disk.delete(TEMPORARY_NAME);
        } catch (IOException e) {
            // The next start deletes it.
        }
    }
}
