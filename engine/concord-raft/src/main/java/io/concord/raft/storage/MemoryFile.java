package io.concord.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A file that exists only in memory, with at most 1 GiB. Thread-safe. */
public final class MemoryFile implements DiskFile {
    private static final int BYTES_MAX = 1 << 30;

    private final String whenFull;
    private byte[] bytes = new byte[0];
    private int size;

    /** @param whenFull the error message for a write beyond 1 GiB */
    public MemoryFile(String whenFull) {
        this.whenFull = whenFull;
    }

    @Override
    public synchronized int read(ByteBuffer into, long position) {
        int count = (int) Math.max(0, Math.min(into.remaining(), size - position));
        into.put(bytes, (int) Math.min(position, size), count);
        return count;
    }

    @Override
    public synchronized void write(ByteBuffer from, long position) throws IOException {
        long end = position + from.remaining();
        if (end > BYTES_MAX) {
            throw new IOException(whenFull);
        }
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(BYTES_MAX, end + end / 2));
        }
        from.get(bytes, (int) position, from.remaining());
        size = Math.max(size, (int) end);
    }

    @Override
    public synchronized void truncate(long newSize) {
        if (newSize < size) {
            size = (int) newSize;
            bytes = Arrays.copyOf(bytes, size);
        }
    }

    @Override
    public synchronized long size() {
        return size;
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
}
