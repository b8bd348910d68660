package io.concord.raft.storage;

import io.concord.raft.consensus.SnapshotMark;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Writes a snapshot of this member's state under a temporary name. Used by one thread, which need not be the storage's. */
public final class SnapshotSink extends TemporarySnapshot {
    private static final int BUFFER_BYTES = 64 << 10;

    private final SnapshotMark mark;
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private long position;
    private long contentBytes;
    private volatile boolean finished;

    /** @param version format version of the file */
    SnapshotSink(Disk disk, int version, SnapshotMark mark) throws IOException {
        super(disk, SnapshotFormat.name(mark.index()));
        this.mark = mark;
        write(SnapshotFormat.head(version, mark));
    }

    /** Returns the stream for the content. */
    public OutputStream stream() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                SnapshotSink.this.write(ByteBuffer.wrap(bytes, offset, length));
                contentBytes += length;
            }
        };
    }

    /** Ends the content. The whole file is on disk when this returns. */
    public void finish() throws IOException {
        var tail = ByteBuffer.allocate(SnapshotFormat.TAIL_BYTES).putLong(contentBytes);
        crc.update(tail.array(), 0, Long.BYTES);
        tail.putInt((int) crc.getValue()).flip();
        flush();
        file.write(tail, position);
        file.sync();
        file.close();
        finished = true;
    }

    /** Returns the size of the finished file. */
    public long bytes() {
        return position + SnapshotFormat.TAIL_BYTES;
    }

    /** @throws IllegalStateException if the snapshot is not finished */
    SnapshotMark finishedMark() {
        if (!finished) {
            throw new IllegalStateException("the snapshot at " + mark.index() + " is not finished");
        }
        return mark;
    }

    private void write(ByteBuffer from) throws IOException {
        crc.update(from.duplicate());
        while (from.hasRemaining()) {
            var part = Math.min(from.remaining(), buffer.remaining());
            buffer.put(from.slice(from.position(), part));
            from.position(from.position() + part);
            if (!buffer.hasRemaining()) {
                flush();
            }
        }
    }

    private void flush() throws IOException {
        requireSpace(buffer.position());
        var length = buffer.flip().remaining();
        file.writeSyncing(buffer, position);
        position += length;
        buffer.clear();
    }
}
