package io.concord.core.model;

import org.jspecify.annotations.Nullable;

/**
 * The keys that begin with a prefix and lie between two bounds. The prefix may be empty.
 *
 * @param from the first key of the range, inclusive; null for no lower bound
 * @param to the end of the range, exclusive; null for no upper bound
 */
public record KeyRange(
        String prefix, @Nullable Key from, @Nullable Key to) {
    private static final TextRule PREFIX_RULE = TextRule.unicode("prefix", 0, Limits.KEY_BYTES_MAX);

    public static final KeyRange ALL = new KeyRange("", null, null);

    public KeyRange {
        PREFIX_RULE.check(prefix);
    }

    public static KeyRange prefix(String prefix) {
        return new KeyRange(prefix, null, null);
    }

    public boolean contains(Key key) {
        return key.text().startsWith(prefix)
                && (from == null || from.compareTo(key) <= 0)
                && (to == null || key.compareTo(to) < 0);
    }

    public boolean isAll() {
        return prefix.isEmpty() && from == null && to == null;
    }

    /** Returns whether this key and all lesser ones lie before the range. */
    public boolean beginsAfter(Key key) {
        return (from != null && key.compareTo(from) < 0) || (!prefix.isEmpty() && key.compareTo(new Key(prefix)) < 0);
    }

    /** Returns whether this key and all greater ones lie after the range. Always false for a key before the range or in it. */
    public boolean endsBefore(Key key) {
        if (to != null && to.compareTo(key) <= 0) {
            return true;
        }
        return !prefix.isEmpty() && !key.text().startsWith(prefix) && key.compareTo(new Key(prefix)) > 0;
    }
}
