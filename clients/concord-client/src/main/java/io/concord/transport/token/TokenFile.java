package io.concord.transport.token;

import io.concord.core.format.SavedText;
import io.concord.core.protocol.client.BearerToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A file with the token, alone or as the line {@code Authorization: Bearer …}. Requests check the file for changes, at most once
 * a second, and at once after a token was rejected.
 */
final class TokenFile implements TokenSource {
    static final long LOOK_EACH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int BYTES_MAX = 65_536;

    private final Path file;
    private final LongSupplier nanoTime;
    private @Nullable String token;
    private Object stamp = "";
    private long lookedNanos;

    TokenFile(Path file, LongSupplier nanoTime) {
        this.file = file;
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized CompletableFuture<Optional<String>> current() {
        try {
            if (token == null || nanoTime.getAsLong() - lookedNanos >= LOOK_EACH_NANOS) {
                token = readFile();
            }
            return CompletableFuture.completedFuture(Optional.of(token));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public synchronized boolean renew(Optional<String> rejected) {
        try {
            stamp = "";
            token = readFile();
            return !Optional.of(token).equals(rejected);
        } catch (IOException e) {
            // The file may exist again at the next attempt, which reads it.
            token = null;
            return true;
        }
    }

    private String readFile() throws IOException {
        lookedNanos = nanoTime.getAsLong();
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        // The file key detects a replaced file even if the modification time is the same.
        Object found = attributes.lastModifiedTime() + "/" + attributes.size() + "/" + attributes.fileKey();
        if (token != null && found.equals(stamp)) {
            return token;
        }
        if (attributes.size() > BYTES_MAX) {
            throw new IOException("the token file " + file + " has more than " + BYTES_MAX + " bytes");
        }
        var read = BearerToken.read(SavedText.read(file))
                .orElseThrow(() -> new IOException(
                        "the token file " + file + " must contain one token of visible ASCII characters"));
        stamp = found;
        return read;
    }
}
