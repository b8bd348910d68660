package io.concord.core.model;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/**
 * Looks for a text in other texts, ignoring case as {@link String#equalsIgnoreCase} does. The time is linear for any input
 * (Knuth, Morris and Pratt, Fast Pattern Matching in Strings, 1977), and values are not copied. Not thread-safe.
 */
public final class TextMatcher {
    private static final int CHUNK_CHARS = 4096;

    private final int[] wanted;

    /** For each number of matched code points, how many of them still match after the next one has failed. */
    private final int[] fallback;

    private final CharsetDecoder decoder =
            StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private final CharBuffer chunk = CharBuffer.allocate(CHUNK_CHARS);

    /** @param text not empty */
    public TextMatcher(String text) {
        wanted = text.codePoints().map(TextMatcher::folded).toArray();
        fallback = new int[wanted.length];
        for (int matched = 2; matched < wanted.length; matched++) {
            fallback[matched] = step(fallback[matched - 1], wanted[matched - 1]);
        }
    }

    public boolean isIn(String text) {
        return scan(0, text) == wanted.length;
    }

    /** Reads the bytes as UTF-8. Malformed bytes count as U+FFFD, so the text parts of a binary value are found, too. */
    public boolean isIn(ByteBuffer bytes) {
        decoder.reset();
        int matched = 0;
        while (bytes.hasRemaining() && matched < wanted.length) {
            // A decoder never divides a surrogate pair between two chunks.
            decoder.decode(bytes, chunk.clear(), true);
            matched = scan(matched, chunk.flip());
        }
        return matched == wanted.length;
    }

    /** Returns the number of matched code points at the end of the text, or at the first whole match. */
    private int scan(int matchedBefore, CharSequence text) {
        int matched = matchedBefore;
        for (int at = 0; at < text.length() && matched < wanted.length; ) {
            int codePoint = Character.codePointAt(text, at);
            matched = step(matched, folded(codePoint));
            at += Character.charCount(codePoint);
        }
        return matched;
    }

    private int step(int matchedBefore, int codePoint) {
        int matched = matchedBefore;
        while (matched > 0 && wanted[matched] != codePoint) {
            matched = fallback[matched];
        }
        return wanted[matched] == codePoint ? matched + 1 : 0;
    }

    private static int folded(int codePoint) {
        return Character.toLowerCase(Character.toUpperCase(codePoint));
    }
}
