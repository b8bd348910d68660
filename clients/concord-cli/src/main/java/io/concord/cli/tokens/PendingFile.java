package io.concord.cli.tokens;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.InputFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A file whose content is not known yet. Opening it first finds a wrong path before a token is created. An existing file stays
 * until {@link #commit} replaces it in one step. It keeps its owner, so a running application can read a renewed token.
 */
final class PendingFile implements AutoCloseable {
    private final Path target;
    private final Path temporary;

    private PendingFile(Path target, String mode) {
        this.target = target;
        if (InputFile.isDash(target)
                || (Files.exists(target, NOFOLLOW_LINKS) && !Files.isRegularFile(target, NOFOLLOW_LINKS))) {
            throw CommandFailure.local("'" + target + "' is not a regular file. Name a file, and no link or folder");
        }
        try {
            temporary = Files.createTempFile(target.toAbsolutePath().getParent(), ".concord-", ".new");
        } catch (IOException e) {
            throw notWritable(target, e);
        }
        temporary.toFile().deleteOnExit();
        setAttributes(mode);
    }

    /** Opens a file that only its owner can read. */
    static PendingFile secret(Path target) {
        return new PendingFile(target, "rw-------");
    }

    /** Opens a file that every user can read. */
    static PendingFile readable(Path target) {
        return new PendingFile(target, "rw-r--r--");
    }

    /** On Windows, the file has the permissions of its folder instead. */
    private void setAttributes(String mode) {
        var attributes = Files.getFileAttributeView(temporary, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        if (attributes == null) {
            return;
        }
        try {
            attributes.setPermissions(PosixFilePermissions.fromString(mode));
            if (Files.exists(target)) {
                attributes.setOwner(Files.getOwner(target));
            }
        } catch (IOException e) {
            close();
            throw notWritable(target, e);
        }
    }

    void commit(String text) {
        commit(text.getBytes(StandardCharsets.UTF_8));
    }

    void commit(byte[] content) {
        try {
            Files.write(temporary, content, StandardOpenOption.SYNC, NOFOLLOW_LINKS);
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw notWritable(target, e);
        }
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(temporary);
        } catch (IOException e) {
            throw notWritable(target, e);
        }
    }

    static CommandFailure notWritable(Path path, IOException cause) {
        return CommandFailure.local(
                "cannot write " + path + " (" + cause.getClass().getSimpleName() + ": " + cause.getMessage()
                        + "). Name a path in an existing folder of this user",
                cause);
    }
}
