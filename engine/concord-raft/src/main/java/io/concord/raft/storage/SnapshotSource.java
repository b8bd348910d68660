package io.concord.raft.storage;

import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.SnapshotMark;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** An open snapshot file. It stays readable when a newer snapshot replaces it. */
public final class SnapshotSource implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;

    private final String path;
    private final DiskFile file;
    private final SnapshotFormat.Frame frame;
    private final long totalBytes;
    private volatile boolean closed;

    private SnapshotSource(String path, DiskFile file, FormatVersions known) throws IOException {
        this.path = path;
        this.file = file;
        this.frame = SnapshotFormat.frame(file, known);
        this.totalBytes = file.size();
    }

    /** @throws FormatException if head or tail are damaged; the content is not checked */
    static SnapshotSource open(Disk disk, String name, FormatVersions known) throws IOException {
        var file = disk.open(name);
        try {
            return new SnapshotSource(disk.name() + "/" + name, file, known);
        } catch (IOException | FormatException e) {
            file.close();
            throw e;
        }
    }

    public SnapshotMark mark() {
        return frame.mark();
    }

    /** Returns the size of the whole file. */
    public long totalBytes() {
        return totalBytes;
    }

    /** Reads a piece of the file, to send it to a peer. */
    public byte[] read(long offset, int length) throws IOException {
        var piece = ByteBuffer.allocate(length);
        if (file.read(piece, offset) < length) {
            throw new IOException("the snapshot at " + frame.mark().index() + " ends before byte " + (offset + length));
        }
        return piece.array();
    }

    /**
     * Returns the content, after all of it has been read once and found intact. So no reader gets half of a damaged snapshot.
     *
     * @throws StorageDamagedException if the content is damaged
     */
    public InputStream content() throws IOException {
        try {
            verify();
        } catch (FormatException e) {
            throw new StorageDamagedException(path, String.valueOf(e.getMessage()));
        }
        return new Content();
    }

    /** @throws FormatException if the file is not an intact snapshot */
    void verify() throws IOException {
        try (var content = new Content()) {
            content.transferTo(OutputStream.nullOutputStream());
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Frees the space of a replaced snapshot, which takes about a second for each gigabyte; for any thread. */
    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // Ignored: the file was only read.
        }
        closed = true;
    }

    private final class Content extends InputStream {
        private final CRC32C crc = new CRC32C();
        private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).flip();
        private long position = frame.headBytes();

        Content() {
            crc.update(SnapshotFormat.head(frame.version(), frame.mark()));
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!buffer.hasRemaining() && !fill()) {
                return -1;
            }
            var part = Math.min(length, buffer.remaining());
            buffer.get(into, offset, part);
            return part;
        }

        private boolean fill() throws IOException {
            var left = frame.headBytes() + frame.contentBytes() - position;
            if (left == 0) {
                requireChecksum();
                return false;
            }
            buffer.clear().limit((int) Math.min(left, BUFFER_BYTES));
            var read = file.read(buffer, position);
            buffer.flip();
            if (read <= 0) {
                throw new IOException("the snapshot at " + frame.mark().index() + " ends at byte " + position);
            }
            position += read;
            crc.update(buffer.duplicate());
            return true;
        }

        private void requireChecksum() {
            crc.update(ByteBuffer.allocate(Long.BYTES)
                    .putLong(frame.contentBytes())
                    .flip());
            if ((int) crc.getValue() != frame.crc()) {
                throw new FormatException(
                        "snapshot at " + frame.mark().index() + " has a wrong checksum: it is damaged");
            }
        }
    }
}
