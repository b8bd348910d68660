package io.concord.cli.remote;

import io.concord.cli.console.InputFile;
import io.concord.cli.console.StandardInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The files of one command with its token, profiles and certificates. A regular file is read each time, so that it can be replaced.
 * A pipe is read once. Thread-safe.
 */
final class AccessFiles {
    /** Many times the bundle of an operating system. */
    static final int CERTIFICATES_BYTES_MAX = 16 << 20;

    static final String CERTIFICATES_LIMIT = "for certificates";

    private static final int TEXT_BYTES_MAX = 1 << 20;

    private final StandardInput standardInput;
    private final Map<Piped, String> texts = new HashMap<>();
    private final Map<Path, Path> copies = new HashMap<>();

    private record Piped(String what, Path path) {}

    AccessFiles(StandardInput standardInput) {
        this.standardInput = standardInput;
    }

    /** @param what the expected content, for messages */
    synchronized String text(String what, Path path) {
        var file = new InputFile(path, standardInput);
        return file.isRegular()
                ? read(what, file)
                : texts.computeIfAbsent(new Piped(what, path), first -> read(what, file));
    }

    private static String read(String what, InputFile file) {
        try {
            return file.text(TEXT_BYTES_MAX, "for " + what);
        } catch (IOException e) {
            throw file.unreadable(what, e);
        }
    }

    /** Returns a file with these certificates that can be read again: for a pipe a temporary copy. */
    synchronized Path certificates(Path path) {
        var file = new InputFile(path, standardInput);
        boolean isPipe = InputFile.isDash(path) || (Files.exists(path) && !file.isRegular());
        return isPipe ? copies.computeIfAbsent(path, first -> copy(file)) : path;
    }

    private static Path copy(InputFile pipe) {
        try {
            byte[] bytes = pipe.bytes(CERTIFICATES_BYTES_MAX, CERTIFICATES_LIMIT);
            var copy = Files.createTempFile("concord-", ".pem");
            copy.toFile().deleteOnExit();
            Files.write(copy, bytes);
            // So that a message names the pipe and not its copy.
            Access.trusting(copy, pipe);
            return copy;
        } catch (IOException e) {
            throw pipe.unreadable(Access.CERTIFICATES, e);
        }
    }
}
