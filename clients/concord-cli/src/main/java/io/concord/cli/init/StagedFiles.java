package io.concord.cli.init;

import io.concord.cli.console.CommandFailure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Changes of a directory that take effect only when all files are written. The files wait in a private folder, which also keeps
 * a second command out. {@link #commit} renames them, so a running member never reads a part of a file.
 */
final class StagedFiles implements Closeable {
    static final String FOLDER = ".unfinished";

    private final Path directory;
    private final Path stage;
    private final List<String> names = new ArrayList<>();

    StagedFiles(Path directory) throws IOException {
        this.directory = directory;
        stage = directory.resolve(FOLDER);
        try {
            Files.createDirectory(
                    stage, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException e) {
            throw CommandFailure.local(
                    stage + " exists: another 'concord init' is running, or was killed. If none is running, delete that"
                            + " folder and repeat the command",
                    e);
        }
    }

    /** Adds a folder, which must precede its files. An existing folder keeps its mode and its other files. */
    void folder(String name, String mode) throws IOException {
        requireWritable(directory.resolve(name));
        Files.setPosixFilePermissions(
                Files.createDirectory(stage.resolve(name)), PosixFilePermissions.fromString(mode));
        names.add(name);
    }

    /** Adds a file. If it replaces a file, it takes over owner, group and mode, so that the member can still read it. */
    void file(String name, String mode, String text) throws IOException {
        var file = Files.writeString(stage.resolve(name), text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
        var attributes = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (Files.exists(directory.resolve(name))) {
            var old = Files.readAttributes(directory.resolve(name), PosixFileAttributes.class);
            attributes.setPermissions(old.permissions());
            attributes.setGroup(old.group());
            attributes.setOwner(old.owner());
        } else {
            attributes.setPermissions(PosixFilePermissions.fromString(mode));
        }
        names.add(name);
    }

    /** Changes the text of a file if it exists, and this user may replace it. A running member can have another owner. */
    void edit(String name, UnaryOperator<String> change) throws IOException {
        var target = directory.resolve(name);
        if (Files.isReadable(target)
                && Files.isWritable(target)
                && Files.isWritable(Objects.requireNonNull(target.getParent()))) {
            Files.createDirectories(stage.resolve(name).getParent());
            file(name, "rw-------", change.apply(Files.readString(target)));
        }
    }

    private static void requireWritable(Path folder) {
        if (Files.exists(folder) && !(Files.isDirectory(folder) && Files.isWritable(folder))) {
            throw CommandFailure.local(
                    folder + " is not a folder that this user can write to. Run the command as its owner");
        }
    }

    /** Moves everything into the directory, in the order in which it was added. A new folder moves with its files. */
    void commit() throws IOException {
        for (var name : names) {
            var source = stage.resolve(name);
            var target = directory.resolve(name);
            if (Files.isRegularFile(source) || !Files.exists(target)) {
                Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (var left = Files.walk(stage)) {
            for (var path : left.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
