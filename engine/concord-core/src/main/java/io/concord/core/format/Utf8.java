package io.concord.core.format;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Checks text and computes its length in UTF-8 without encoding it. The JDK's encoder replaces invalid characters with '?', which
 * would store a different key than the one that was authorized.
 */
public final class Utf8 {
    private Utf8() {}

    /** Returns the index of the first surrogate without its partner, or -1 if the text is well formed. */
    public static int firstLoneSurrogate(String text) {
        int i = asciiPrefix(text);
        while (i < text.length()) {
            int codePoint = text.codePointAt(i);
            if (Character.MIN_SURROGATE <= codePoint && codePoint <= Character.MAX_SURROGATE) {
                return i;
            }
            i += Character.charCount(codePoint);
        }
        return -1;
    }

    /** Returns how many bytes a well-formed text has in UTF-8. */
    public static long lengthBytes(String text) {
        int ascii = asciiPrefix(text);
        long bytes = ascii;
        for (int i = ascii; i < text.length(); i++) {
            bytes += bytesOf(text.charAt(i));
        }
        return bytes;
    }

    /** Decodes bytes; empty if they are not valid UTF-8. */
    public static Optional<String> decode(byte[] bytes) {
        try {
            return Optional.of(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Returns how many ASCII characters the text begins with; usually all. */
    private static int asciiPrefix(String text) {
        int i = 0;
        while (i < text.length() && text.charAt(i) < 0x80) {
            i++;
        }
        return i;
    }

    /** Returns the bytes of one char in UTF-8. A surrogate counts 2, so that a pair has its 4 bytes. */
    private static int bytesOf(char unit) {
        if (unit < 0x80) {
            return 1;
        }
        return unit < 0x800 || Character.isSurrogate(unit) ? 2 : 3;
    }
}
