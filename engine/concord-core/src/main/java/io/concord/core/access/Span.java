package io.concord.core.access;

import io.concord.core.model.CodePointOrder;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * A range of texts in the order of keys, which is the order of code points.
 *
 * @param from the first text of the range
 * @param to the first text after the range; null if the range has no end
 */
record Span(String from, @Nullable String to) {
    /** Appended to a text, gives the next text in order. */
    private static final char LEAST = '\u0000';

    static Span ofKey(String key) {
        return new Span(key, key + LEAST);
    }

    static Span ofPrefix(String prefix) {
        return new Span(prefix, after(prefix));
    }

    static Span of(KeyRange keys) {
        var whole = ofPrefix(keys.prefix());
        Key from = keys.from();
        Key to = keys.to();
        return new Span(
                from != null && CodePointOrder.compare(from.text(), whole.from) > 0 ? from.text() : whole.from,
                to != null && isBefore(to.text(), whole.to) ? to.text() : whole.to);
    }

    boolean isEmpty() {
        return !isBefore(from, to);
    }

    boolean contains(String text) {
        return CodePointOrder.compare(from, text) <= 0 && isBefore(text, to);
    }

    /** Returns whether a text lies before an end; null stands for no end. */
    static boolean isBefore(String text, @Nullable String end) {
        return end == null || CodePointOrder.compare(text, end) < 0;
    }

    /** Returns the later one of two ends; null, which stands for no end, is the latest. */
    static @Nullable String later(@Nullable String left, @Nullable String right) {
        if (left == null || right == null) {
            return null;
        }
        return CodePointOrder.compare(left, right) < 0 ? right : left;
    }

    /**
     * Returns the first text after all texts with this prefix: the last code point that is not the highest one is increased by
     * one. Null if there is no such text.
     */
    private static @Nullable String after(String prefix) {
        int end = prefix.length();
        while (end > 0) {
            int last = prefix.codePointBefore(end);
            int begin = end - Character.charCount(last);
            if (last < Character.MAX_CODE_POINT) {
                int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
                return prefix.substring(0, begin) + Character.toString(next);
            }
            end = begin;
        }
        return null;
    }
}
