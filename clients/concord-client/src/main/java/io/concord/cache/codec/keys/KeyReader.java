package io.concord.cache.codec.keys;

import io.concord.cache.codec.reflect.RecordShape;
import io.concord.cache.codec.reflect.Shapes;
import io.concord.cache.codec.reflect.SimpleKeys;
import io.concord.cache.codec.serial.Enums;
import io.concord.cache.codec.serial.Serial;
import io.concord.cache.codec.text.Atoms;
import io.concord.cache.codec.text.KeyAtoms;
import io.concord.cache.codec.text.KeyTags;
import io.concord.cache.codec.text.Texts;
import io.concord.jcache.api.UndecodableException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one key that {@link KeyWriter} wrote. Also accepts text that is not canonical: the caller must write the key again and
 * compare. An instance reads only one key.
 */
final class KeyReader {
    private final String text;
    private final Serial serial;
    private final Shapes shapes;
    private int at;

    KeyReader(String text, Serial serial, Shapes shapes) {
        this.text = text;
        this.serial = serial;
        this.shapes = shapes;
    }

    Object key() {
        if (text.length() < 2 || text.charAt(1) != KeyTags.MARK) {
            throw new UndecodableException(
                    "the key does not begin with the tag of a type; it was not written by a cache");
        }
        var key =
                KeyTags.isComposed(text.charAt(0)) ? item(1, KeyTags.NULL) : simple(text.charAt(0), text.substring(2));
        if (key == null || (KeyTags.isComposed(text.charAt(0)) && at < text.length())) {
            throw malformed();
        }
        return key;
    }

    private @Nullable Object item(int depth, char parent) {
        if (depth > KeyTags.DEPTH_MAX + 1) {
            throw malformed();
        }
        var tag = next();
        if (tag == KeyTags.ARRAY
                && parent != KeyTags.ARGUMENTS
                && parent != KeyTags.GENERATED
                && parent != KeyTags.OBJECT
                && parent != KeyTags.ARRAY) {
            throw malformed();
        }
        require(KeyTags.MARK);
        return KeyTags.isComposed(tag) ? composed(tag, depth) : simple(tag, untilStructure());
    }

    private Object composed(char tag, int depth) {
        var name = untilStructure();
        require(KeyTags.OPEN);
        var items = items(depth, tag);
        if (tag == KeyTags.RECORD) {
            return record(name, items);
        }
        if (tag == KeyTags.OBJECT) {
            return shapes.ofObject(requireUsed(serial.load(name))).make(items);
        }
        if (tag == KeyTags.ARRAY) {
            return array(name, items);
        }
        if (!name.isEmpty()) {
            throw malformed();
        }
        return switch (tag) {
            case KeyTags.LIST -> items;
            case KeyTags.SET -> new LinkedHashSet<>(items);
            case KeyTags.MAP -> map(items);
            case KeyTags.ENTRY -> entry(items);
            case KeyTags.ARGUMENTS -> SimpleKeys.make(serial.load(SimpleKeys.CLASS), items);
            case KeyTags.GENERATED -> SimpleKeys.make(serial.load(SimpleKeys.GENERATED), items);
            default -> optional(items);
        };
    }

    private List<@Nullable Object> items(int depth, char parent) {
        var items = new ArrayList<@Nullable Object>();
        if (peek() == KeyTags.CLOSE) {
            at++;
            return items;
        }
        do {
            items.add(item(depth + 1, parent));
        } while (separator());
        return items;
    }

    /** Reads the mark after an item. Returns whether another item follows. */
    private boolean separator() {
        var mark = next();
        if (mark != KeyTags.NEXT && mark != KeyTags.CLOSE) {
            throw malformed();
        }
        return mark == KeyTags.NEXT;
    }

    private Object record(String name, List<@Nullable Object> components) {
        var type = serial.load(name);
        if (!RecordShape.isRecord(type)) {
            throw new UndecodableException("the key names a class as a record that is not a record");
        }
        return shapes.ofRecord(type).make(components);
    }

    private Class<?> requireUsed(Class<?> type) {
        if (!shapes.isUsed(type)) {
            throw new UndecodableException("the cache reads the class " + type.getName()
                    + " in this form only if it has written such a key itself, or if its key type declares the class");
        }
        return type;
    }

    private static Object array(String primitive, List<@Nullable Object> items) {
        var array = SimpleKeys.array(primitive, items);
        if (array == null) {
            throw malformed();
        }
        return array;
    }

    private Object map(List<@Nullable Object> items) {
        if (items.size() % 2 != 0) {
            throw malformed();
        }
        var map = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        for (int i = 0; i < items.size(); i += 2) {
            map.put(items.get(i), items.get(i + 1));
        }
        return map;
    }

    private static Object entry(List<@Nullable Object> items) {
        if (items.size() != 2) {
            throw malformed();
        }
        return new SimpleEntry<>(items.get(0), items.get(1));
    }

    private Object optional(List<@Nullable Object> items) {
        if (items.size() > 1) {
            throw malformed();
        }
        return items.isEmpty() ? Optional.empty() : Optional.ofNullable(items.get(0));
    }

    /** Returns null only if the key has a null here. */
    private @Nullable Object simple(char tag, String value) {
        var known = Atoms.tagged(tag);
        var atom = known == null ? KeyAtoms.tagged(tag) : known;
        if (atom != null) {
            if (atom.type() == URL.class) {
                requireUsed(URL.class);
            }
            return atom.read(value);
        }
        return switch (tag) {
            case KeyTags.STRING -> value;
            case KeyTags.ILL_FORMED_STRING -> Texts.ofUnits(base64(value));
            case KeyTags.ENUM -> Enums.read(value, serial);
            case KeyTags.SERIALIZED -> serial.read(base64(value));
            case KeyTags.URI -> uri(value);
            case KeyTags.CLASS -> serial.load(value);
            case KeyTags.NULL -> requireEmpty(value);
            default ->
                throw new UndecodableException("the key has an unknown tag; a newer release may have written it");
        };
    }

    private static URI uri(String value) {
        try {
            return new URI(value);
        } catch (URISyntaxException e) {
            throw new UndecodableException("the key has a malformed URI", e);
        }
    }

    private @Nullable Object requireEmpty(String value) {
        if (!value.isEmpty()) {
            throw malformed();
        }
        return null;
    }

    private static byte[] base64(String value) {
        try {
            return Base64.getUrlDecoder().decode(value);
        } catch (IllegalArgumentException e) {
            throw new UndecodableException("the key has bytes that are not base64url", e);
        }
    }

    private String untilStructure() {
        var plain = new StringBuilder();
        while (at < text.length()) {
            var character = text.charAt(at);
            if (character == KeyTags.ESCAPE) {
                at++;
                character = peek();
            } else if (KeyTags.isStructure(character)) {
                break;
            }
            plain.append(character);
            at++;
        }
        return plain.toString();
    }

    private void require(char mark) {
        if (next() != mark) {
            throw malformed();
        }
    }

    private char next() {
        var character = peek();
        at++;
        return character;
    }

    private char peek() {
        if (at >= text.length()) {
            throw malformed();
        }
        return text.charAt(at);
    }

    private static UndecodableException malformed() {
        return new UndecodableException(
                "the key is not well-formed; see docs/reference/client-formats.md for the format");
    }
}
