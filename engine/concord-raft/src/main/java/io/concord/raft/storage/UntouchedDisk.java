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
import java.util.Arrays;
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
    private final Map<String, Optional<Contents>> changed = new HashMap<>();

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
            return new OpenFile(name, null, known.get());
        }
        if (known == null && Files.exists(directory.resolve(name))) {
            return new OpenFile(name, FileChannel.open(directory.resolve(name), StandardOpenOption.READ), null);
        }
        return new OpenFile(name, null, changed(name, new byte[0]));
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

    private Contents changed(String name, byte[] bytes) {
        var contents = new Contents(bytes);
        changed.put(name, Optional.of(contents));
        return contents;
    }

    /** The bytes of a changed file. */
    private static final class Contents {
        private byte[] bytes;

        Contents(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    /** Reads the file in the directory until the first change, which copies it into memory. */
    private final class OpenFile implements DiskFile {
        private final String name;
        private final @Nullable FileChannel original;
        private @Nullable Contents copy;

        OpenFile(String name, @Nullable FileChannel original, @Nullable Contents copy) {
            this.name = name;
            this.original = original;
            this.copy = copy;
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            if (copy != null) {
                var length = (int) Math.max(0, Math.min(into.remaining(), copy.bytes.length - position));
                if (length > 0) {
                    into.put(copy.bytes, (int) position, length);
                }
                return length;
            }
            return original == null ? 0 : FileDisk.read(original, into, position);
        }

        @Override
        public void write(ByteBuffer from, long position) throws IOException {
            var contents = copied();
            var end = Math.toIntExact(position + from.remaining());
            if (end > contents.bytes.length) {
                contents.bytes = Arrays.copyOf(contents.bytes, end);
            }
            from.get(contents.bytes, (int) position, from.remaining());
        }

        @Override
        public void truncate(long size) throws IOException {
            if (size < size()) {
                var contents = copied();
                contents.bytes = Arrays.copyOf(contents.bytes, Math.toIntExact(size));
            }
        }

        @Override
        public long size() throws IOException {
            if (copy != null) {
                return copy.bytes.length;
            }
            return original == null ? 0 : original.size();
        }

        @Override
        public void sync() {
            // All changes are in memory only.
        }

        @Override
        public void close() throws IOException {
            if (original != null) {
                original.close();
            }
        }

        private Contents copied() throws IOException {
            if (copy == null) {
                copy = changed(name, original == null ? new byte[0] : bytesOf(original));
            }
            return copy;
        }

        private byte[] bytesOf(FileChannel file) throws IOException {
            return Channels.newInputStream(file.position(0)).readAllBytes();
        }
    }
}
