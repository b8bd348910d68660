package io.concord.raft.replica;

import io.concord.raft.consensus.Message;
import io.concord.raft.storage.SnapshotSource;
import java.io.IOException;

/**
 * Sends a snapshot file to one member in pieces. Each confirmation allows one more piece on the way, and a timeout allows only one
 * again, so a slow line gets few duplicates.
 */
final class SnapshotSending {
    static final int CHUNK_BYTES = 256 << 10;
    private static final int WINDOW_CHUNKS_MAX = 8;

    private final SnapshotSource source;
    private long confirmedBytes;
    private long sentBytes;
    private int windowChunks = 1;
    private long sentMillis;
    private long movedMillis;

    SnapshotSending(SnapshotSource source, long nowMillis) {
        this.source = source;
        this.movedMillis = nowMillis;
    }

    long index() {
        return source.mark().index();
    }

    /** Returns the next piece. It is empty after the end of the file, and then asks whether the receiver still has the file. */
    Message.SnapshotChunk chunk(long nowMillis) throws IOException {
        sentMillis = nowMillis;
        long offset = sentBytes;
        var length = (int) Math.min(CHUNK_BYTES, source.totalBytes() - offset);
        sentBytes += length;
        return new Message.SnapshotChunk(
                index(), source.mark().term(), source.totalBytes(), offset, source.read(offset, length));
    }

    boolean maySend() {
        return sentBytes < Math.min(source.totalBytes(), confirmedBytes + (long) windowChunks * CHUNK_BYTES);
    }

    /** Records how many bytes the receiver has. The number falls if the receiver has begun again. */
    void received(long bytes, long nowMillis) {
        if (bytes == confirmedBytes || bytes > source.totalBytes()) {
            return;
        }
        sentBytes = bytes < confirmedBytes ? bytes : Math.max(sentBytes, bytes);
        confirmedBytes = bytes;
        windowChunks = Math.min(WINDOW_CHUNKS_MAX, windowChunks + 1);
        movedMillis = nowMillis;
    }

    /** Continues with the first piece that is not confirmed. */
    void rewind() {
        sentBytes = confirmedBytes;
        windowChunks = 1;
    }

    /** Records that the receiver's process runs. With the whole file, that is progress: it answers nothing while it loads the file. */
    void receiverIsConnected(long nowMillis) {
        if (confirmedBytes == source.totalBytes()) {
            movedMillis = nowMillis;
        }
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
