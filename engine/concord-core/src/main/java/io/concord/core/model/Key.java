package io.concord.core.model;

/**
 * The name of an entry within its namespace: 1 to 1,024 bytes of any well-formed text. Ordered by code point, which is the order
 * of the UTF-8 bytes. {@link #toString} is escaped for logs, {@link #text} is the key itself.
 */
public final class Key implements Comparable<Key> {
    private static final TextRule RULE = TextRule.unicode("key", 1, Limits.KEY_BYTES_MAX);

    private final String text;

    // Justification: not a record, because it caches whether String.compareTo orders this key correctly. Comparing keys
    // is the
    // most frequent operation of all.
    private final boolean ordered;

    public Key(String text) {
        var isUsual = isShortAscii(text);
        this.text = isUsual ? text : RULE.check(text);
        this.ordered = isUsual || CodePointOrder.isThatOfUnits(text);
    }

    /** Checks most keys in one pass instead of three. */
    private static boolean isShortAscii(String text) {
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            bits |= text.charAt(i);
        }
        return bits < 0x80 && !text.isEmpty() && text.length() <= Limits.KEY_BYTES_MAX;
    }

    public String text() {
        return text;
    }

    /** Returns a well-spread hash. Members exchange it, so it must never change. */
    public int fingerprint() {
        return (int) continueFingerprint(0, text);
    }

    /** Computes a fingerprint in parts. The state begins at 0, and its low half is the fingerprint of the text so far. */
    public static long continueFingerprint(long state, String text) {
        long hash = state;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash + text.charAt(i)) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 32;
        }
        return hash;
    }

    @Override
    public int compareTo(Key other) {
        return ordered && other.ordered ? text.compareTo(other.text) : CodePointOrder.compare(text, other.text);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Key key && text.equals(key.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return Escaped.text(text);
    }
}
