package io.concord.cli.dev.cluster;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.PrivateFiles;
import io.concord.cli.dev.layout.ClusterDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a process that starts or watches a cluster in a data directory. The operating system releases it when the process
 * ends.
 */
public final class DirectoryLock implements AutoCloseable {
    private final FileChannel channel;
    private final Path supervisor;

    private DirectoryLock(FileChannel channel, Path supervisor) {
        this.channel = channel;
        this.supervisor = supervisor;
    }

    /** Locks a data directory for this process. Fails if another process that starts or runs the cluster holds the lock. */
    public static DirectoryLock take(ClusterDirectory directory) {
        Path file = directory.lock();
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                channel.close();
                throw held(directory);
            }
            // The record is not the lock. It lets 'concord dev stop' find the process that holds the lock.
            ProcessRecord.of(ProcessHandle.current()).write(directory.supervisor());
            return new DirectoryLock(channel, directory.supervisor());
        } catch (IOException e) {
            throw PrivateFiles.notWritable(file, e);
        }
    }

    /** Releases the lock. */
    @Override
    public void close() {
        try (channel) {
            ProcessRecord.delete(supervisor);
        } catch (IOException e) {
            throw PrivateFiles.notWritable(supervisor, e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldByThisJvm) {
            return null;
        }
    }

    private static CommandFailure held(ClusterDirectory directory) {
        String who = ProcessRecord.read(directory.supervisor())
                .map(process -> " (pid " + process.pid() + ")")
                .orElse("");
        return CommandFailure.local("a cluster is already running or starting in " + directory.root() + who
                + ". See 'concord dev status'; end it with 'concord dev stop'; or choose another directory with"
                + " --data DIR");
    }
}
