package io.concord.cli.dev.keys;

import io.concord.cli.console.CommandFailure;
import io.concord.core.format.LocalFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Files and directories that only their owner can read: keys, tokens and data. */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<Set<PosixFilePermission>> FILE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private PrivateFiles() {}

    /** Creates the directory and its parents. Restricts the directory to its owner, also if it already exists. */
    public static void createDirectories(Path directory) {
        try {
            LocalFiles.createDirectories(directory);
            Files.setPosixFilePermissions(directory, DIRECTORY);
        } catch (IOException e) {
            throw notWritable(directory, e);
        }
    }

    /** Writes the whole file or nothing. Readers never see a partial file, and other users can never read it. */
    public static void write(Path file, String content) {
        write(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the whole file or nothing, like {@link #write(Path, String)}. */
    static void write(Path file, byte[] content) {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(temporary);
            Files.createFile(temporary, FILE);
            Files.write(temporary, content);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw notWritable(file, e);
        }
    }

    /** Returns the failure for a file or directory that cannot be written. */
    public static CommandFailure notWritable(Path path, IOException cause) {
        return CommandFailure.local(
                "cannot write " + path + " (" + cause.getClass().getSimpleName() + ": " + cause.getMessage()
                        + "). Make its directory writable, or choose another one with --data DIR",
                cause);
    }
}
