package io.concord.core.model;

/**
 * A label that entries of any namespace can share, so that all of them can be deleted by it: 1 to 128 bytes of any well-formed
 * text. Ordered by code point. {@link #toString} is escaped for logs, {@link #text} is the tag itself.
 */
public record Tag(String text) implements Comparable<Tag> {
    private static final TextRule RULE = TextRule.unicode("tag", 1, Limits.TAG_BYTES_MAX);

    public Tag {
        RULE.check(text);
    }

    /** Returns a well-spread hash. Members and clients exchange it, so it must never change. */
    public int fingerprint() {
        return ~new Key(text).fingerprint();
    }

    @Override
    public int compareTo(Tag other) {
        return CodePointOrder.compare(text, other.text);
    }

    @Override
    public String toString() {
        return Escaped.text(text);
    }
}
