package io.concord.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A directory that is read but never changed: all changes stay in memory. The member that owns the directory may be running. */
public final class UntouchedDisk implements Disk {
    private final Path directory;

    /** Changes to the directory: the contents of new and changed files, and empty for deleted ones. */
    private final Map<String, Optional<MemoryFile>> changed = new HashMap<>();

    private UntouchedDisk(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens the data of a member.
     *
     * @throws IOException if the directory has no member's data, or if the running member deletes a file meanwhile: then try
     *     again
     * @throws StorageDamagedException if the data is damaged
     */
    public static DurableStorage open(Path directory) throws IOException {
        var disk = new UntouchedDisk(directory.toAbsolutePath().normalize());
        var identity = new IdentityFile(disk);
        if (!Files.isDirectory(disk.directory) || !identity.exists()) {
            throw new NoSuchFileException(directory.resolve(IdentityFile.NAME).toString());
        }
        return DurableStorage.open(
                disk,
                new DurableStorage.Origin(identity.read().memberId(), new UUID(0, 0), false),
                DurableStorage.Options.DEFAULT);
    }

    @Override
    public List<String> list() throws IOException {
        try (var files = Files.list(directory)) {
            var there = files.map(file -> file.getFileName().toString()).filter(name -> !changed.containsKey(name));
            var made = changed.entrySet().stream()
                    .filter(file -> file.getValue().isPresent())
                    .map(Map.Entry::getKey);
            return Stream.concat(there, made).toList();
        }
    }

    @Override
    public DiskFile open(String name) throws IOException {
        var known = changed.get(name);
        if (known != null && known.isPresent()) {
            return known.get();
        }
        if (known == null && Files.exists(directory.resolve(name))) {
            return new OpenFile(name);
        }
        return created(name);
    }

    @Override
    public void delete(String name) {
        changed.put(name, Optional.empty());
    }

    @Override
    public void rename(String from, String to) {
        throw new UnsupportedOperationException("files cannot be renamed in a directory that is only read");
    }

    @Override
    public void sync() {
        // All changes are in memory only.
    }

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
        return directory.toString();
    }

    private MemoryFile created(String name) {
        var file = new MemoryFile(name + " cannot be changed in memory, because it has more than 1 GiB");
        changed.put(name, Optional.of(file));
        return file;
    }

    /** Reads the file in the directory until the first change, which copies it into memory. */
    private final class OpenFile implements DiskFile {
        private final String name;
        private final FileChannel original;
        private @Nullable MemoryFile copy;

        OpenFile(String name) throws IOException {
            this.name = name;
            this.original = FileChannel.open(directory.resolve(name), StandardOpenOption.READ);
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            return copy == null ? FileDisk.read(original, into, position) : copy.read(into, position);
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            copied().write(from, position);
        }

        @Override
        public void truncate(long size) throws IOException {
            if (size < size()) {
                copied().truncate(size);
            }
        }

        @Override
        public long size() throws IOException {
            return copy == null ? original.size() : copy.size();
        }

        @Override
        public void sync() {
            // All changes are in memory only.
        }

        @Override
        public void close() throws IOException {
            original.close();
        }

        private MemoryFile copied() throws IOException {
            if (copy == null) {
                var bytes = Channels.newInputStream(original.position(0)).readAllBytes();
                copy = created(name);
                copy.write(ByteBuffer.wrap(bytes), 0);
            }
            return copy;
        }
    }
}
