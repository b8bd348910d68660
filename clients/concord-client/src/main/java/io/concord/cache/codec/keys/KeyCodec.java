package io.concord.cache.codec.keys;

import io.concord.cache.codec.reflect.CanonicalKey;
import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.Shapes;
import io.concord.cache.codec.serial.Serial;
import io.concord.cache.codec.text.KeyTags;
import io.concord.core.model.Escaped;
import io.concord.core.model.Key;
import io.concord.core.model.Value;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import java.io.Serializable;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * Converts the keys of a cache to keys of the store and back: to text with a tag for their type. Equal keys have the same {@link
 * Key}, unequal ones different ones. A key that is not a simple value is read back after it is written, and refused if the result
 * is not equal. In that case the text does not identify the key, or the key's class compares fields that are not written.
 */
public final class KeyCodec<K> {
    private final Class<K> type;
    private final Serial serial;
    private final ExactKeys exactKeys;
    private final Shapes shapes;
    private final KeyWriter writer;

    /** Writes keys that came from the store, which must not count as used by the application. */
    private final KeyWriter rewriter;

    /** Writes classes that this JVM may not read. */
    private final KeyWriter unrestricted;

    public KeyCodec(Class<K> type, Serial serial, Shapes shapes, ExactKeys exactKeys) {
        if (type.isArray()) {
            throw new CacheException("a cache declares keys of the type " + type.getSimpleName()
                    + ", but arrays with the same elements are not equal; declare a List, a String or a record");
        }
        this.type = type;
        this.serial = serial;
        this.shapes = shapes;
        this.exactKeys = exactKeys;
        this.writer = new KeyWriter(serial, shapes, shapes::use);
        this.rewriter = new KeyWriter(serial, shapes, stored -> {});
        this.unrestricted = new KeyWriter(serial.allowingAll(), shapes, unused -> {});
        DeclaredTypes.reachableFrom(type).stream()
                .filter(declared -> !Serializable.class.isAssignableFrom(declared))
                .forEach(shapes::use);
        if (type == URL.class) {
            shapes.use(type);
        }
    }

    /**
     * Returns the canonical form of a key.
     *
     * @throws UnsupportedKeyException if the key has no canonical form; the message says why and what to do
     * @throws CacheException if the settings do not allow a class of the key
     */
    public Key encode(K key) {
        var text = text(key);
        if (isSimple(text.charAt(0)) || key instanceof CanonicalKey) {
            requireLength(key, text);
        } else {
            copyOf(key, text);
        }
        return LongKeys.name(text);
    }

    /** Like {@link #encode}, for shared entries of JCache. Their released names contain the elements of an entity's lazy collections. */
    public Key encodeWithLazyParts(K key) {
        try {
            return encode(key);
        } catch (UnsupportedKeyException e) {
            if (LazyParts.loadCollections(key)) {
                return encode(key);
            }
            throw e;
        }
    }

    /** Returns a stricter encoder for the keys of cached methods. */
    public MethodKeys<K> ofMethods() {
        return new MethodKeys<>(this, unrestricted);
    }

    /** Returns the names of keys whose values stay in this JVM. */
    public LocalKeys ofLocalValues() {
        return new LocalKeys(serial, exactKeys);
    }

    String text(K key) {
        hash(key);
        try {
            return (key instanceof CanonicalKey ? unrestricted : writer).text(key);
        } catch (CacheException e) {
            requireForm(key);
            throw serial.refusalOfKey(key).orElse(e);
        }
    }

    /** Lets the key load the lazy parts that its hash code needs, as it does in every hash map. The name needs those parts, too. */
    // Justification: only the side effect counts.
    @SuppressWarnings("ReturnValueIgnored")
    private static void hash(Object key) {
        try {
            if (!(key instanceof String || key instanceof URL || key instanceof CanonicalKey)) {
                key.hashCode();
            }
        } catch (RuntimeException | StackOverflowError e) {
            // Writing the key reports why it has no name.
        }
    }

    /** Refuses a key that could not be written even if all classes were allowed. Reads nothing. */
    private void requireForm(K key) {
        try {
            unrestricted.text(key);
        } catch (CacheException e) {
            throw new UnsupportedKeyException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the key that has this canonical form.
     *
     * @throws CacheException if this version of the application cannot read it
     */
    public K decode(Key key) {
        return decode(key, null);
    }

    /**
     * Returns the key of an entry, whose name may contain a digest instead of the whole key.
     *
     * @param stored the entry's value as the store has it; null if it is no longer known
     * @throws CacheException if this version of the application cannot read it
     */
    public K decode(Key name, @Nullable Value stored) {
        if (!LongKeys.isDigest(name)) {
            return decoded(name.text());
        }
        if (stored == null) {
            throw new UndecodableException("the long key of the entry '" + Escaped.beginning(name.text())
                    + "' is unknown, because the value that holds it is not available");
        }
        return decoded(LongKeys.textOf(name, stored));
    }

    /** Returns the value as it is stored under this name: with the whole key in front if the key is too long for a name. */
    public Value beside(Key name, K key, Value value) {
        return LongKeys.isDigest(name) ? LongKeys.with(text(key), value) : value;
    }

    private K decoded(String text) {
        var decoded = read(text);
        if (!rewriter.text(decoded).equals(text)) {
            throw new UndecodableException("the key '" + Escaped.beginning(text) + "' is not in its canonical form");
        }
        return decoded;
    }

    /**
     * Returns the common prefix of all keys that are lists of these elements and at least one more. No other key has this prefix.
     *
     * @throws CacheException if an element has no canonical form
     */
    public String beginning(List<?> elements) {
        return writer.beginning(elements);
    }

    private K read(String text) {
        try {
            var decoded = new KeyReader(text, serial, shapes).key();
            if (type.isInstance(decoded)) {
                return type.cast(decoded);
            }
            throw new UndecodableException("it is a " + decoded.getClass().getName()
                    + ", but the cache declares keys of the type " + type.getName());
        } catch (RuntimeException e) {
            // The application's hashCode may fail for fields that a stranger has chosen.
            throw new UndecodableException(
                    "the key '" + Escaped.beginning(text) + "' cannot be read: " + e.getMessage(), e);
        }
    }

    /** Reads the text of a key back, and refuses the key unless the result is equal and has the same text. */
    K copyOf(K key, String text) {
        var again = readEqual(key, text);
        if (!writer.text(again).equals(text)) {
            throw notEqual(key);
        }
        return again;
    }

    /** Like {@link #copyOf}, but returns the key itself if the equal result has another text, as an entity without its lazy parts has. */
    K copyOrSelf(K key, String text) {
        var again = readEqual(key, text);
        return writer.text(again).equals(text) ? again : key;
    }

    private K readEqual(K key, String text) {
        requireLength(key, text);
        var again = readOwn(text);
        if (!key.equals(again) || !again.equals(key)) {
            throw notEqual(key);
        }
        return again;
    }

    private static UnsupportedKeyException notEqual(Object key) {
        return new UnsupportedKeyException(
                "a key of the class " + key.getClass().getName()
                        + " is not equal to itself after it was written and read; its equals must compare what is written:"
                        + " make it a record, or use a String");
    }

    private K readOwn(String text) {
        try {
            return read(text);
        } catch (UndecodableException e) {
            throw new UnsupportedKeyException(e.getMessage() + "; make it a record, or use a String", e);
        }
    }

    private static boolean isSimple(char tag) {
        return !KeyTags.isComposed(tag) && tag != KeyTags.SERIALIZED;
    }

    private static void requireLength(Object key, String text) {
        // A character has at most three bytes.
        var bytes = text.length() <= KeyTags.BYTES_MAX / 3 ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > KeyTags.BYTES_MAX) {
            throw new UnsupportedKeyException("the key '" + Escaped.beginning(text) + "' of the class "
                    + key.getClass().getName() + " has " + bytes + " bytes as text; the limit is "
                    + KeyTags.BYTES_MAX
                    + "; use a shorter key, such as a digest of this one");
        }
    }
}
