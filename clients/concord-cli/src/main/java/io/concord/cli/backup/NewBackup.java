package io.concord.cli.backup;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import io.concord.core.format.LocalFiles;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Writes a backup to a directory. The file has a temporary name and only its owner can read it; it is renamed after it was synced
 * and verified. A failure or a signal leaves no file behind. After a power failure, a later backup deletes the temporary file.
 *
 * @param directory created if it does not exist
 * @param target a file in the directory; null for one with a generated {@link BackupDirectory#name}
 */
record NewBackup(Path directory, @Nullable Path target) {
    private static final String PREFIX = ".concord-";
    private static final String SUFFIX = ".part";

    /** Age at which a temporary file is considered abandoned by a process that has died. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    /** The source of the backup's bytes. */
    interface Content {
        /** Writes the backup to the empty file. */
        void writeTo(FileChannel file) throws IOException;
    }

    /** A complete, verified backup. */
    record Done(BackupFile file, BackupFile.Contents contents) {}

    /** Writes and verifies the backup. */
    Done write(Content content, Terminal terminal) {
        Path temporary = null;
        try {
            LocalFiles.createDirectories(directory);
            removeAbandoned();
            temporary = LocalFiles.createPrivateFile(directory, PREFIX, SUFFIX);
            new File(temporary.toString()).deleteOnExit();
            try (var file = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                content.writeTo(file);
                file.force(true);
            }
            var contents = new BackupFile(temporary).verifyAsStep(terminal, record -> {});
            var file = target == null ? directory.resolve(BackupDirectory.name(contents.header())) : target;
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            LocalFiles.syncDirectory(directory);
            return new Done(new BackupFile(file), contents);
        } catch (IOException e) {
            throw CommandFailure.local(
                    "the backup could not be written to " + directory + " (" + e.getMessage()
                            + "). No incomplete file remains, and no older backup was deleted. Check the free disk space",
                    e);
        } finally {
            if (temporary != null) {
                new BackupFile(temporary).delete();
            }
        }
    }

    private void removeAbandoned() throws IOException {
        var before = Instant.now().minus(ABANDONED);
        try (var files = Files.newDirectoryStream(directory, PREFIX + "*" + SUFFIX)) {
            for (var file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(before)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
