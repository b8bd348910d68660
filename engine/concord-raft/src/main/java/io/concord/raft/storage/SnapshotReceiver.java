package io.concord.raft.storage;

import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.SnapshotMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Receives a peer's snapshot file in pieces, under a temporary name. */
public final class SnapshotReceiver extends TemporarySnapshot {

    private final FormatVersions known;
    private final long totalBytes;
    private long received;
    private @Nullable SnapshotMark mark;

    /** @param totalBytes size of the complete file */
    SnapshotReceiver(Disk disk, FormatVersions known, long totalBytes) throws IOException {
        super(disk, "received.snap");
        this.known = known;
        this.totalBytes = totalBytes;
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
        requireSpace(totalBytes - received);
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
        try (var source = SnapshotSource.open(disk, temporaryName(), known)) {
            source.verify();
            mark = source.mark();
        } catch (FormatException e) {
            disk.delete(temporaryName());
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
}
