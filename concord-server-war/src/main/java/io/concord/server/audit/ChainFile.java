package io.concord.server.audit;

import io.concord.core.audit.AuditLine;
import io.concord.core.audit.AuditLineReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.DigestInputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The current file of the audit log, the end of the chain of lines. Appends lines and begins a new file when this one is large or
 * old. When the file is opened, everything after the last intact line is cut off, kept in a file beside it and reported in the
 * next line. Used by one thread.
 *
 * <p>The chain of hashes is not a signature. It shows a change only to a reader who has kept a later hash elsewhere.
 */
final class ChainFile implements AutoCloseable {
    private static final Pattern TIME = Pattern.compile("\"time\":\"([^\"]{1,40})\"");

    private final AuditSettings settings;
    private final AuditFiles files;
    private final Clock clock;
    private final Function<String, AuditEvent> events;
    private final FileChannel channel;

    private AuditLine last = AuditLine.NOTHING;
    private long firstSequence;
    private Instant begun;
    private long length;
    private boolean synced = true;

    private ChainFile(AuditSettings settings, Function<String, AuditEvent> events, Clock clock, FileChannel channel) {
        this.settings = settings;
        this.files = new AuditFiles(settings.file());
        this.events = events;
        this.clock = clock;
        this.channel = channel;
        this.begun = clock.instant();
    }

    /**
     * Opens the current file at its end.
     *
     * @param events makes an event of the log itself, such as {@code recovered}
     * @param known last line that this process knows of; if the file lacks it, a line reports the gap
     */
    static ChainFile open(AuditSettings settings, Function<String, AuditEvent> events, Clock clock, AuditLine known)
            throws IOException {
        var channel = new AuditFiles(settings.file()).open();
        try {
            var file = new ChainFile(settings, events, clock, channel);
            file.recover(known);
            return file;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Appends events, in one write. They are on disk after {@link #sync}. */
    void append(List<AuditEvent> events) throws IOException {
        var lines = new StringBuilder();
        var next = last;
        for (var event : events) {
            var written = next.next(event.members());
            lines.append(written.text());
            next = written.line();
        }
        write(lines.toString().getBytes(StandardCharsets.US_ASCII));
        if (firstSequence == 0) {
            firstSequence = last.sequence() + 1;
        }
        last = next;
    }

    AuditLine last() {
        return last;
    }

    void sync() throws IOException {
        if (!synced) {
            channel.force(false);
            synced = true;
        }
    }

    /** Returns whether the file is large or old enough to begin a new one; never true for an empty file. */
    boolean isFull() {
        return length > 0
                && (length >= settings.fileBytesMax()
                        || Duration.between(begun, clock.instant()).compareTo(settings.fileAgeMax()) >= 0);
    }

    /** Returns whether the file still exists under its name with the length that this process has written. */
    boolean isInPlace() throws IOException {
        return Files.exists(files.current()) && Files.size(files.current()) == length;
    }

    /**
     * Renames this file to a full one, begins a new one with a line that says so, and deletes the oldest full files beyond the
     * limit.
     */
    ChainFile rotated() throws IOException {
        sync();
        channel.close();
        var full = files.setAside(firstSequence);
        var next = new ChainFile(settings, events, clock, files.open());
        next.last = last;
        var deleted = next.prune();
        next.append(List.of(events.apply("file-begun")
                .with("follows", String.valueOf(full.getFileName()))
                .with("deleted", String.join(" ", deleted))));
        return next;
    }

    private List<String> prune() throws IOException {
        var full = files.full();
        var deleted = new ArrayList<String>();
        for (var oldest : full.subList(0, Math.max(0, full.size() - settings.filesMax()))) {
            Files.delete(oldest);
            deleted.add(String.valueOf(oldest.getFileName()));
        }
        return deleted;
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            sync();
        }
    }

    private void recover(AuditLine known) throws IOException {
        long whole = readChain();
        if (last.sequence() == 0) {
            lastOfFullFiles();
        }
        long size = channel.size();
        length = whole;
        channel.position(whole);
        long lastFound = last.sequence();
        if (known.sequence() > lastFound) {
            last = known;
        }
        if (size > whole) {
            cut(size - whole);
        }
        if (known.sequence() > lastFound) {
            append(List.of(events.apply("missing").with("after", lastFound).with("to", known.sequence())));
            sync();
        }
    }

    /** Reads lines for as long as each follows the one before, and returns their length in bytes. */
    private long readChain() throws IOException {
        var reader = new AuditLineReader(Channels.newInputStream(channel.position(0)));
        long whole = 0;
        for (var raw = reader.next(); raw.isPresent() && raw.get().isWhole(); raw = reader.next()) {
            var line = next(raw.get().bytes());
            if (line == null) {
                break;
            }
            if (firstSequence == 0) {
                firstSequence = line.sequence();
                begun = timeOf(raw.get().bytes());
            }
            last = line;
            whole += raw.get().bytes().length + 1;
        }
        return whole;
    }

    private @Nullable AuditLine next(byte[] bytes) {
        var line = AuditLine.parse(bytes).filter(AuditLine::isIntact).orElse(null);
        return line != null && (firstSequence == 0 || line.follows(last)) ? line : null;
    }

    /** Continues the chain after the last line of the newest full file, because the current file has none. */
    private void lastOfFullFiles() throws IOException {
        var full = files.full();
        if (full.isEmpty()) {
            return;
        }
        try (InputStream in = Files.newInputStream(full.get(full.size() - 1))) {
            var reader = new AuditLineReader(in);
            for (var raw = reader.next(); raw.isPresent(); raw = reader.next()) {
                AuditLine.parse(raw.get().bytes()).filter(AuditLine::isIntact).ifPresent(line -> last = line);
            }
        }
    }

    private void cut(long bytes) throws IOException {
        var rest = new DigestInputStream(Channels.newInputStream(channel.position(length)), AuditLine.sha256());
        var kept = files.keep(rest, last.sequence() + 1);
        channel.truncate(length);
        channel.position(length);
        append(List.of(events.apply("recovered")
                .with("cutBytes", bytes)
                .with(
                        "cutSha256",
                        HexFormat.of().formatHex(rest.getMessageDigest().digest()))
                .with("kept", String.valueOf(kept.getFileName()))));
        sync();
    }

    private void write(byte[] bytes) throws IOException {
        var buffer = ByteBuffer.wrap(bytes);
        synced = false;
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        length += bytes.length;
    }

    private Instant timeOf(byte[] line) {
        var matcher = TIME.matcher(new String(line, StandardCharsets.ISO_8859_1));
        try {
            return matcher.find() ? Instant.parse(matcher.group(1)) : clock.instant();
        } catch (DateTimeParseException e) {
            return clock.instant();
        }
    }
}
