package io.concord.cache.codec.text;

import io.concord.jcache.api.UndecodableException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Converts text to bytes and back, strictly: malformed text is refused, not replaced. A {@code String} may hold unpaired
 * surrogates, which UTF-8 cannot encode.
 */
public final class Texts {
    private Texts() {}

    public static boolean isWellFormed(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }

    /** Returns the UTF-16 units of any string, two bytes each, the higher one first. */
    public static byte[] units(String text) {
        var bytes = ByteBuffer.allocate(2 * text.length());
        bytes.asCharBuffer().put(text);
        return bytes.array();
    }

    /** Returns the string of these UTF-16 units. Refuses a well-formed string, because that must be written as UTF-8. */
    public static String ofUnits(byte[] bytes) {
        var text = ByteBuffer.wrap(bytes).asCharBuffer().toString();
        if (bytes.length % 2 != 0 || isWellFormed(text)) {
            throw new UndecodableException(
                    "the UTF-16 units of a string have an odd number of bytes, or are text that must be written as UTF-8");
        }
        return text;
    }

    public static String decode(ByteBuffer bytes, Charset charset) {
        try {
            return charset.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new UndecodableException("the bytes of a text are not " + charset.name(), e);
        }
    }
}
