package io.concord.it.versions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Follows the growing output of a process. Each line is a {@link VersionCall}, or the number of hits so far. */
public final class VersionLog {
    public static final String HITS = "hits ";

    private final Path file;
    private long position;
    private long hits;

    public VersionLog(Path file) {
        this.file = file;
    }

    /** Adds the calls in new, complete lines to a history. */
    public void readInto(VersionHistory history) throws IOException {
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            var text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
            int end = text.lastIndexOf('\n') + 1;
            position += end;
            text.substring(0, end).lines().forEach(line -> {
                if (line.startsWith(HITS)) {
                    hits = Math.max(hits, Long.parseLong(line.substring(HITS.length())));
                } else {
                    history.add(VersionCall.of(line));
                }
            });
        }
    }

    public long hits() {
        return hits;
    }
}
