package io.concord.cli.transfer;

import io.concord.core.format.Utf8;
import io.concord.core.model.Limits;
import io.concord.core.model.Tags;
import io.concord.core.model.Value;
import io.concord.core.protocol.Durations;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * An entry as a file has it.
 *
 * @param line where the entry begins; 0 if the file has no lines
 * @param namespace empty if the file names none
 * @param key the whole key, or a name that follows a prefix
 */
public record FileEntry(long line, String namespace, String key, Value value, Tags tags, Life life) {
    static final String TEXT = "text/plain; charset=utf-8";
    static final String BINARY = "application/octet-stream";

    /**
     * The time to live of an entry.
     *
     * @param millis the time that is left, for {@link Kind#LIMITED}; 0 or less if it is over
     */
    public record Life(Kind kind, long millis) {
        public static final Life BY_DEFAULT = new Life(Kind.BY_DEFAULT, 0);
        public static final Life FOREVER = new Life(Kind.FOREVER, 0);
        public static final Life LEASED = new Life(Kind.LEASED, 0);

        /** The ways in which an entry expires. */
        public enum Kind {
            BY_DEFAULT,
            FOREVER,
            LIMITED,
            LEASED
        }

        public static Life left(long millis) {
            return new Life(Kind.LIMITED, Math.min(millis, Limits.TTL_MILLIS_MAX));
        }

        /** Reads {@code never} or a duration; empty for any other text. */
        static Optional<Life> parse(String ttl) {
            return ttl.equals("never")
                    ? Optional.of(FOREVER)
                    : Durations.parse(ttl)
                            .filter(time -> time.compareTo(Duration.ofMillis(1)) >= 0
                                    && time.compareTo(Duration.ofMillis(Limits.TTL_MILLIS_MAX)) <= 0)
                            .map(time -> left(time.toMillis()));
        }

        /** Returns the member {@code ttl} in JSON; empty for the default of the namespace, and for a lease. */
        Optional<String> ttl() {
            return switch (kind) {
                case FOREVER -> Optional.of("never");
                case LIMITED ->
                    Optional.of(Duration.ofMillis(Math.max(1, millis)).toString());
                case BY_DEFAULT, LEASED -> Optional.empty();
            };
        }
    }

    /** Returns an entry of a format that has only bytes. Their content type is that of text if they are text. */
    static FileEntry plain(long line, String key, byte[] bytes) {
        return new FileEntry(
                line, "", key, Value.of(bytes, text(bytes).isPresent() ? TEXT : BINARY), Tags.NONE, Life.BY_DEFAULT);
    }

    /** Returns the value if it is text in UTF-8. */
    Optional<String> text() {
        return text(value.toByteArray());
    }

    private static Optional<String> text(byte[] bytes) {
        return Utf8.decode(bytes).filter(text -> text.indexOf(0) < 0);
    }

    /** Encodes a text of a file, in which an escape may have made half a character. */
    static byte[] utf8(long line, String text) {
        if (Utf8.firstLoneSurrogate(text) >= 0) {
            throw new FileMistake(line, "an escape in the value stands for half a character (a lone surrogate)");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    FileEntry with(Tags other, Life otherLife) {
        return new FileEntry(line, namespace, key, value, other, otherLife);
    }
}
