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
        long state = 0;
        for (int i = 0; i < text.length(); i++) {
            state = continueFingerprint(state, text.charAt(i));
        }
        return (int) state;
    }

    /** Returns the next state of a {@link #fingerprint}. The state begins at 0, and its low half is the fingerprint so far. */
    public static long continueFingerprint(long state, char next) {
        long hash = (state + next) * 0x9E3779B97F4A7C15L;
        return hash ^ (hash >>> 32);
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
