package io.concord.server.raft.node;

import io.concord.server.raft.member.FailStop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops a node whose files were deleted, replaced or unmounted. Writes to open files still succeed then, so the node would acknowledge entries that no restart finds.
 * For use by one thread.
 */
final class StorageWatch {
    static final long INTERVAL_MILLIS = 1_000;

    /** One look can fail by chance, for example while a snapshot replaces the log. */
    private static final int FAILURES_MAX = 3;

    private final Path directory;
    private final FailStop failStop;
    private final @Nullable Object lockAtStart;
    private final LongSupplier logBytes;
    private int failures;

    private StorageWatch(Path directory, LongSupplier logBytes, FailStop failStop) throws IOException {
        this.directory = directory;
        this.failStop = failStop;
        this.lockAtStart = lock();
        this.logBytes = logBytes;
    }

    /** Returns empty for a node that has its data in memory. */
    static Optional<StorageWatch> of(Path dataDirectory, LongSupplier logBytes, FailStop failStop) {
        try {
            return dataDirectory.toString().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new StorageWatch(dataDirectory.resolve("raft"), logBytes, failStop));
        } catch (IOException noFiles) {
            return Optional.empty();
        }
    }

    /** The node keeps this file open, so no other file can get its key. */
    private @Nullable Object lock() throws IOException {
        return Files.readAttributes(directory.resolve("lock"), BasicFileAttributes.class)
                .fileKey();
    }

    private boolean lacksLog() {
        // The listing also fails while the process has too many open files.
        var segments = directory.toFile().list((parent, name) -> name.endsWith(".seg"));
        return segments != null && segments.length == 0 && logBytes.getAsLong() > 0;
    }

    void look() {
        try {
            if (!Objects.equals(lock(), lockAtStart) || lacksLog()) {
                throw new IOException("the open files are no longer in the directory");
            }

            failures = 0;
        } catch (IOException e) {
            if (++failures >= FAILURES_MAX) {
                failStop.fail("its data in " + directory + " has vanished", e);
            }
        }
    }
}
