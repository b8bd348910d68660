package io.concord.raft.replica;

import io.concord.raft.consensus.Message;
import io.concord.raft.storage.SnapshotSource;
import java.io.IOException;

/** Sends a snapshot file to one member in pieces. The next piece follows when the last one has been confirmed. */
final class SnapshotSending {
    static final int CHUNK_BYTES = 256 << 10;

    private final SnapshotSource source;
    private long offset;
    private long sentMillis;
    private long movedMillis;

    SnapshotSending(SnapshotSource source, long nowMillis) {
        this.source = source;
        this.movedMillis = nowMillis;
    }

    long index() {
        return source.mark().index();
    }

    /** Returns the piece that the receiver needs next. */
    Message.SnapshotChunk chunk(long nowMillis) throws IOException {
        sentMillis = nowMillis;
        var length = (int) Math.min(CHUNK_BYTES, source.totalBytes() - offset);
        return new Message.SnapshotChunk(
                index(), source.mark().term(), source.totalBytes(), offset, source.read(offset, length));
    }

    /** Records how many bytes the receiver has. Returns whether the next piece should be sent at once. */
    boolean received(long bytes, long nowMillis) {
        if (bytes == offset || bytes > source.totalBytes()) {
            return false;
        }
        offset = bytes;
        movedMillis = nowMillis;
        return bytes < source.totalBytes();
    }

    boolean isLate(long millis, long nowMillis) {
        return nowMillis - sentMillis >= millis;
    }

    boolean isStuck(long millis, long nowMillis) {
        return nowMillis - movedMillis >= millis;
    }

    void close() {
        source.close();
    }
}
