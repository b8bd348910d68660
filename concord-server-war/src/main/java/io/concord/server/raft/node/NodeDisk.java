package io.concord.server.raft.node;

import io.concord.raft.storage.DurableStorage;
import io.concord.server.config.NodeConfig;
import io.concord.server.service.DiskUse;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The disk space that the data directory uses, and the free space of its disk. */
final class NodeDisk implements DiskUse {
    private static final System.Logger LOG = System.getLogger(NodeDisk.class.getName());
    private static final long UNKNOWN = -1;

    private interface Question {
        long ask() throws IOException;
    }

    private final Path directory;
    private final DurableStorage storage;

    NodeDisk(NodeConfig config, DurableStorage storage) {
        this.directory = config.dataDir();
        this.storage = storage;
    }

    @Override
    public long logBytes() {
        return storage.logBytes();
    }

    @Override
    public long dataBytes() {
        return answered(() -> {
            try (var files = Files.walk(directory)) {
                var bytes = 0L;
                for (var file : files.toList()) {
                    bytes += size(file);
                }
                return bytes;
            }
        });
    }

    @Override
    public long freeBytes() {
        return answered(() -> Files.getFileStore(directory).getUsableSpace());
    }

    @Override
    public long totalBytes() {
        return answered(() -> Files.getFileStore(directory).getTotalSpace());
    }

    @Override
    public boolean exists() {
        return !directory.toString().isEmpty();
    }

    /** Returns the size of a file; 0 if it was deleted meanwhile, as old segments and snapshots are. */
    private static long size(Path file) throws IOException {
        try {
            return Files.isRegularFile(file) ? Files.size(file) : 0;
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    private long answered(Question question) {
        try {
            return exists() ? question.ask() : UNKNOWN;
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "the size of " + directory + " is not known", e);
            return UNKNOWN;
        }
    }
}
