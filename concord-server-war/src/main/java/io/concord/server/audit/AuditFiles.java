package io.concord.server.audit;

import io.concord.core.format.LocalFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The files of an audit log: the current file and, in the same directory, the full files, named after the number of their first
 * line.
 */
final class AuditFiles {
    private final Path current;
    private final Path directory;
    private final String stem;
    private final Pattern fullName;

    AuditFiles(Path current) {
        this.current = current.toAbsolutePath();
        this.directory = this.current.resolveSibling("");
        var name = String.valueOf(current.getFileName());
        this.stem = name.endsWith(".jsonl") ? name.substring(0, name.length() - ".jsonl".length()) : name;
        this.fullName = Pattern.compile(Pattern.quote(stem) + "-\\d{12}\\.jsonl");
    }

    Path current() {
        return current;
    }

    /** Opens the current file, or creates it. Only its owner may read and write it. */
    FileChannel open() throws IOException {
        LocalFiles.createDirectories(directory);
        var channel =
                FileChannel.open(current, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        LocalFiles.makePrivate(current);
        LocalFiles.syncDirectory(directory);
        return channel;
    }

    /** Returns the full files, oldest first. */
    List<Path> full() throws IOException {
        try (var files = Files.list(directory)) {
            return files.filter(file ->
                            fullName.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** Renames the current file to a full one. */
    Path setAside(long firstSequence) throws IOException {
        var full = directory.resolve(String.format(Locale.ROOT, "%s-%012d.jsonl", stem, firstSequence));
        Files.move(current, full, StandardCopyOption.ATOMIC_MOVE);
        return full;
    }

    /** Copies bytes that will be cut off the current file to a file of their own; they may be evidence. */
    Path keep(InputStream bytes, long sequence) throws IOException {
        var file = directory.resolve(String.format(Locale.ROOT, "%s-cut-%012d", stem, sequence));
        Files.copy(bytes, file, StandardCopyOption.REPLACE_EXISTING);
        return file;
    }
}
