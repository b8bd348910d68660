package io.concord.core.protocol.readable;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;

/**
 * A search for cached entries, which a member also sends to the instances with local values. An empty text is no condition.
 *
 * @param storedKey asks for one entry with its value
 */
public record EntryQuery(String search, String tag, String storedKey, int limit) {
    /** Begins the question for the stored keys that a typed key can mean. The answer is {@link LocalMatches} without values. */
    public static final String TYPED_KEY = "typed ";

    /** Begins the question for the property names of a Hibernate entity. The answer has one name in each line. */
    private static final String PROPERTIES = "properties ";

    /** Asks for property names. The label identifies the mapping, so that another release of the application does not give wrong names. */
    public static String forProperties(UUID label, String entity) {
        return PROPERTIES + label + " " + entity;
    }

    public String encoded() {
        return Base64.getEncoder()
                .encodeToString(new ByteWriter()
                        .string(search)
                        .string(tag)
                        .string(storedKey)
                        .i32(limit)
                        .toByteArray());
    }

    /** Returns empty for any other question. */
    public static Optional<EntryQuery> decode(String question) {
        try {
            var in = new ByteReader("query", Base64.getDecoder().decode(question));
            return Optional.of(new EntryQuery(in.string(), in.string(), in.string(), in.i32()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }
}
