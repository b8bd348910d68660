package io.concord.core.protocol.readable;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.protocol.readable.Structure.Kind;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * An instance's answer to an {@link EntryQuery}.
 *
 * @param incomplete whether some entries were not examined
 */
public record LocalMatches(List<Row> rows, boolean more, boolean incomplete) {
    public static final int SUMMARY_CHARS_MAX = 160;

    /** The answer of a private cache to a search. It has one byte more than an empty one, which earlier members ignore. */
    public static final String PRIVATE = "AAAAAAE=";

    /** As base64, this fits into a report. */
    private static final int BYTES_MAX = 47_000;

    /** An entry. Its value is an {@link Excerpt}, and omitted in a search. */
    public record Row(String storedKey, String key, String summary, Structure value) {}

    /** Leaves out the rows that do not fit. */
    public String encoded() {
        var out = new ByteWriter()
                .bool(more)
                .bool(incomplete)
                .list(
                        rows,
                        (to, row) -> write(
                                to.string(row.storedKey()).string(row.key()).string(row.summary()), row.value()));
        if (out.size() <= BYTES_MAX) {
            return Base64.getEncoder().encodeToString(out.toByteArray());
        }
        var first = rows.get(0);
        var fewer = rows.size() > 1
                ? rows.subList(0, rows.size() * 3 / 4)
                : List.of(new Row(
                        first.storedKey(), first.key(), first.summary(), Structure.literal("", first.summary())));
        return new LocalMatches(fewer, true, incomplete).encoded();
    }

    /** Returns empty for a malformed answer. */
    public static Optional<LocalMatches> decode(String answer) {
        try {
            var in = new ByteReader("answer", Base64.getDecoder().decode(answer));
            boolean more = in.bool();
            boolean incomplete = in.bool();
            return Optional.of(new LocalMatches(
                    in.list(row -> new Row(row.string(), row.string(), row.string(), read(row, 0))), more, incomplete));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static void write(ByteWriter out, Structure value) {
        out.string(value.kind().name())
                .string(value.name())
                .string(value.type())
                .string(value.text())
                .list(value.parts(), LocalMatches::write);
    }

    private static Structure read(ByteReader in, int depth) {
        SerialReader.require(depth <= Structure.DEPTH_MAX + 1);
        return new Structure(
                Kind.valueOf(in.string()),
                in.string(),
                in.string(),
                in.string(),
                in.list(part -> read(part, depth + 1)));
    }
}
