package io.concord.embedded.node;

import io.concord.raft.storage.Disk;
import io.concord.raft.storage.DiskFile;
import io.concord.raft.storage.MemoryFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A data directory in memory. A store in memory writes the real log to it, and recovers from it after a restart. */
final class MemoryDisk implements Disk {
    private final Map<String, MemoryFile> files = new ConcurrentHashMap<>();

    @Override
    public List<String> list() {
        return List.copyOf(files.keySet());
    }

    @Override
    public DiskFile open(String name) {
        return files.computeIfAbsent(
                name, unused -> new MemoryFile("a store in memory holds 1 GiB at most; use concord:file: for more"));
    }

    @Override
    public void delete(String name) {
        files.remove(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        var file = files.remove(from);
        if (file == null) {
            throw new NoSuchFileException(from);
        }
        files.put(to, file);
    }

    @Override
    public void sync() {}

    @Override
    public Closeable lock() {
        return () -> {};
    }

    @Override
    public ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocate(bytes);
    }

    @Override
    public String name() {
        return "in memory";
    }
}
