package io.concord.cache.codec.keys;

import io.concord.cache.codec.text.KeyTags;
import io.concord.core.format.Sha256;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import io.concord.core.model.Limits;
import io.concord.core.model.Value;
import io.concord.jcache.api.UndecodableException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import javax.cache.CacheException;

/**
 * Stores entries whose key has a longer text than the store allows. A digest of the text names the entry. The whole text is
 * stored in front of the value, so that iterators can return the key and two keys with the same digest are not confused.
 *
 * <p>The name of a list keeps its first elements, as far as they fit: caches that share a namespace have their prefix there.
 */
public final class LongKeys {
    static final String CONTENT_TYPE = "application/vnd.concord.long-key";

    /** The tag of a digest. No type has this tag, so no other text looks like a digest. */
    private static final String TAG = "#" + KeyTags.MARK;

    private static final String LIST = "" + KeyTags.LIST + KeyTags.MARK + KeyTags.OPEN;

    /** The length of a SHA-256 digest as base64url, in characters. */
    private static final int DIGEST_LENGTH = 43;

    private static final int BEGINNING_BYTES_MAX = Limits.KEY_BYTES_MAX - DIGEST_LENGTH - 8;

    private LongKeys() {}

    /** Returns the name of the entry whose key has this text. */
    static Key name(String text) {
        // A character takes at most three bytes, so most keys need no encoding here.
        boolean fits = text.length() <= Limits.KEY_BYTES_MAX / 3
                || text.getBytes(StandardCharsets.UTF_8).length <= Limits.KEY_BYTES_MAX;
        return new Key(fits ? text : shortened(text));
    }

    /** Returns whether a name contains a digest instead of the whole key. */
    public static boolean isDigest(Key name) {
        var text = name.text();
        if (text.startsWith(TAG)) {
            return true;
        }
        var begin = text.length() - 1 - DIGEST_LENGTH - TAG.length();
        return text.startsWith(LIST)
                && begin > LIST.length()
                && text.startsWith(TAG, begin)
                && text.charAt(begin - 1) == KeyTags.NEXT
                && !isEscaped(text, begin - 1);
    }

    /** Returns the value with the text of its key in front. */
    static Value with(String text, Value value) {
        var key = text.getBytes(StandardCharsets.UTF_8);
        var type = value.contentType().getBytes(StandardCharsets.US_ASCII);
        var bytes = ByteBuffer.allocate(2 * Integer.BYTES + key.length + type.length + value.size())
                .putInt(key.length)
                .put(key)
                .putInt(type.length)
                .put(type)
                .put(value.asByteBuffer())
                .flip();
        try {
            return Value.of(bytes, CONTENT_TYPE);
        } catch (InvalidValueException e) {
            throw new CacheException("a value cannot be written: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the value of an entry without the text of its key.
     *
     * @throws UndecodableException if the digest in the name is not that of the stored key
     */
    public static Value valueOf(Key name, Value stored) {
        return isDigest(name) ? read(name, stored).value() : stored;
    }

    /** Returns the text of the key of an entry whose name contains a digest. */
    public static String textOf(Key name, Value stored) {
        return read(name, stored).text();
    }

    private record Stored(String text, Value value) {}

    private static Stored read(Key name, Value stored) {
        if (stored.contentType().equals(CONTENT_TYPE)) {
            try {
                var bytes = stored.asByteBuffer();
                var text = new String(part(bytes), StandardCharsets.UTF_8);
                var type = new String(part(bytes), StandardCharsets.US_ASCII);
                if (name(text).equals(name)) {
                    return new Stored(text, Value.of(bytes, type));
                }
            } catch (BufferUnderflowException | InvalidValueException e) {
                throw new UndecodableException("the entry of a long key is not well-formed", e);
            }
        }
        throw new UndecodableException("the entry does not hold the long key that the digest in its name stands for");
    }

    private static byte[] part(ByteBuffer bytes) {
        var length = bytes.getInt();
        if (length < 0 || length > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        var part = new byte[length];
        bytes.get(part);
        return part;
    }

    private static String shortened(String text) {
        var digest = TAG + digest(text);
        var end = text.startsWith(LIST) ? endOfFirstElements(text) : 0;
        return end == 0 ? digest : text.substring(0, end) + KeyTags.NEXT + digest + KeyTags.CLOSE;
    }

    /** Returns the position of the last comma between elements of the list that leaves room for a digest; 0 if there is none. */
    private static int endOfFirstElements(String text) {
        int end = 0;
        int depth = 0;
        int bytes = 0;
        for (int i = 0; i < text.length() && bytes <= BEGINNING_BYTES_MAX; i++) {
            var character = text.charAt(i);
            if (character == KeyTags.ESCAPE) {
                i++;
                bytes++;
            } else if (character == KeyTags.OPEN) {
                depth++;
            } else if (character == KeyTags.CLOSE) {
                depth--;
            } else if (character == KeyTags.NEXT && depth == 1) {
                end = i;
            }
            bytes += character < 0x80 ? 1 : 3;
        }
        return end;
    }

    private static boolean isEscaped(String text, int at) {
        int marks = 0;
        while (at - marks > 0 && text.charAt(at - marks - 1) == KeyTags.ESCAPE) {
            marks++;
        }
        return marks % 2 != 0;
    }

    private static String digest(String text) {
        var digest = Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
    }
}
