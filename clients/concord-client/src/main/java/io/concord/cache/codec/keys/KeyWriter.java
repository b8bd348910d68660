package io.concord.cache.codec.keys;

import io.concord.cache.codec.reflect.CanonicalKey;
import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.HibernateValues;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.Shapes;
import io.concord.cache.codec.reflect.SimpleKeys;
import io.concord.cache.codec.serial.Enums;
import io.concord.cache.codec.serial.Serial;
import io.concord.cache.codec.text.Atoms;
import io.concord.cache.codec.text.KeyAtoms;
import io.concord.cache.codec.text.KeyTags;
import io.concord.cache.codec.text.Texts;
import io.concord.cache.codec.text.Uris;
import io.concord.jcache.codec.UnpagedForm;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * Writes keys as text: the tag of the type, a colon, and the text of a simple value. Records, lists, sets and maps list their
 * parts; the elements of sets and maps are ordered by their text. docs/reference/client-formats.md describes the format.
 *
 * <p>These forms are part of the stored format:
 *
 * <ul>
 *   <li>A record, or a data class of Kotlin that is not serializable, has its components. If it declares its own
 *       {@code equals}, that must compare all components.
 *   <li>A list, set, map or {@code Optional} of any class has its elements, without a comparator. A collection is read
 *       back as an {@code ArrayList}, {@code LinkedHashSet} or {@code LinkedHashMap}.
 *   <li>Another serializable class has its Java serialization, independent of whether objects are shared. Collections
 *       in it are written by their elements.
 *   <li>A class with {@code equals} that Java serialization cannot write has its fields, from the superclass down and
 *       by name: {@code v:com.acme.Query(i:20,s:tea)}. A field that {@code equals} ignores is written as null or zero.
 *   <li>A constant of a class without {@code equals}, such as Kotlin's {@code object}, has the name of its field:
 *       {@code v:com.acme.All(s:INSTANCE)}.
 *   <li>A proxy of Hibernate is written as its entity. An unloaded proxy counts as an entity that has only its id, if
 *       that entity is equal.
 *   <li>Spring's {@code SimpleKey} has its Java serialization. If that has no unique form, the key has its arguments:
 *       {@code q:(a:(l:1,l:2),s:de)}.
 *   <li>A {@code DefaultGeneratedCacheKey} is written like a {@code SimpleKey}, with the tag {@code g}. With an enum
 *       constant it always has its arguments, because its serialized hash code differs between JVMs.
 * </ul>
 *
 * <p>An unloaded lazy collection is refused, unless the key's own {@code hashCode} loads it. The same holds for a
 * serializable entity with an unloaded part. Only the calls of {@code javax.cache.Cache} on shared entries load a lazy
 * collection, because its elements are a part of the name.
 *
 * @param guarded is told the classes that are read only if the application uses them, see {@link Shapes#use}
 * @param isRegular whether it gets only keys in which {@link KeyClasses} finds no ambiguity
 */
record KeyWriter(Serial serial, Shapes shapes, Consumer<Class<?>> guarded, boolean isRegular) {
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    KeyWriter(Serial serial, Shapes shapes, Consumer<Class<?>> guarded) {
        this(serial, shapes, guarded, false);
    }

    String text(Object key) {
        boolean isUsual = key instanceof String || key instanceof Long || key instanceof Integer;
        return isUsual ? simple(key) : text(key, 1, UnaryOperator.identity());
    }

    /** Returns the common prefix of the texts of all lists that begin with these elements and have at least one more. */
    String beginning(List<?> elements) {
        var list = list(KeyTags.LIST, "", items(bounded(elements), 1));
        return list.substring(0, list.length() - 1) + (elements.isEmpty() ? "" : KeyTags.NEXT);
    }

    /**
     * Writes a value in the first form that it has: composed, simple or serialized, or by its fields. An entity with a lazy part
     * has no serialized form, so it is written by the fields that its {@code equals} compares.
     *
     * @param escaping is applied to a text that is not composed
     */
    private String text(Object part, int depth, UnaryOperator<String> escaping) {
        if (part instanceof CanonicalKey key) {
            var bytes = key.serialized();
            return bytes == null
                    ? text(key.form(), depth, escaping)
                    : tagged(KeyTags.SERIALIZED, BASE64.encodeToString(bytes));
        }
        var value = HibernateValues.entityInKey(part);
        LazyParts.requireLoaded(value);
        var composed = composed(value, depth);
        if (composed != null) {
            return composed;
        }
        if (!(value instanceof Serializable) && KeyAtoms.of(value) == null && UnpagedForm.of(value) == null) {
            return object(value, depth);
        }
        try {
            return escaping.apply(simple(value));
        } catch (CacheException notSerialized) {
            try {
                return object(value, depth);
            } catch (CacheException e) {
                notSerialized.addSuppressed(e);
                throw notSerialized;
            }
        }
    }

    private String object(Object value, int depth) {
        var type = value.getClass();
        var parts = shapes.ofObject(type).parts(value);
        serial.requireAllowed(type);
        guarded.accept(type);
        return list(
                KeyTags.OBJECT,
                escaped(type.getName()),
                parts.stream().map(each -> argument(each, depth)).toList());
    }

    /** Returns null if the value is not composed of others. */
    private @Nullable String composed(Object value, int depth) {
        if (depth > KeyTags.DEPTH_MAX) {
            throw new CacheException("a key is nested more than " + KeyTags.DEPTH_MAX + " levels deep; make it flat");
        }
        if (shapes.hasComponents(value.getClass())) {
            serial.requireAllowed(value.getClass());
            var components = shapes.ofRecord(value.getClass()).components(value);
            return list(KeyTags.RECORD, escaped(value.getClass().getName()), items(components, depth));
        }
        if (SimpleKeys.isOne(value)) {
            return arguments(value, depth);
        }
        if (value instanceof Optional<?> optional) {
            return list(KeyTags.OPTIONAL, "", items(optional.stream().toList(), depth));
        }
        if (value instanceof List<?> list) {
            return list(KeyTags.LIST, "", items(bounded(list), depth));
        }
        if (value instanceof Set<?> set) {
            return list(KeyTags.SET, "", ordered(items(bounded(set), depth)));
        }
        if (value instanceof Map.Entry<?, ?> entry && DeclaredTypes.isOfJdk(entry.getClass())) {
            return list(KeyTags.ENTRY, "", List.of(item(entry.getKey(), depth), item(entry.getValue(), depth)));
        }
        return value instanceof Map<?, ?> map ? list(KeyTags.MAP, "", entries(map, depth)) : null;
    }

    /** Writes the key of a method in its serialized form if it has a canonical one, and otherwise argument by argument. */
    private String arguments(Object key, int depth) {
        var arguments = SimpleKeys.arguments(key);
        var serialized = arguments.stream().anyMatch(SimpleKeys::hasNoSerialForm)
                ? null
                : serial.canonicalWithoutCollections(key, isRegular);
        if (serialized != null && !SimpleKeys.dependsOnTheJvm(key, serialized)) {
            return tagged(KeyTags.SERIALIZED, BASE64.encodeToString(serialized));
        }
        return list(
                SimpleKeys.isGenerated(key) ? KeyTags.GENERATED : KeyTags.ARGUMENTS,
                "",
                arguments.stream().map(each -> argument(each, depth)).toList());
    }

    private String argument(@Nullable Object argument, int depth) {
        if (argument == null || !argument.getClass().isArray()) {
            return item(argument, depth);
        }
        var type = argument.getClass().getComponentType();
        return list(
                KeyTags.ARRAY,
                type.isPrimitive() ? type.getName() : "",
                IntStream.range(0, Array.getLength(argument))
                        .mapToObj(i -> argument(Array.get(argument, i), depth + 1))
                        .toList());
    }

    private List<String> entries(Map<?, ?> map, int depth) {
        bounded(map.keySet());
        return ordered(map.entrySet().stream()
                .map(entry -> item(entry.getKey(), depth) + KeyTags.NEXT + item(entry.getValue(), depth))
                .toList());
    }

    private List<String> items(Collection<? extends @Nullable Object> values, int depth) {
        var items = new ArrayList<String>();
        values.forEach(value -> items.add(item(value, depth)));
        return items;
    }

    private String item(@Nullable Object value, int depth) {
        if (value == null) {
            return "" + KeyTags.NULL + KeyTags.MARK;
        }
        return text(value, depth + 1, KeyWriter::escaped);
    }

    private String simple(Object value) {
        var atom = Atoms.of(value);
        if (atom != null) {
            return tagged(atom.tag(), atom.text(value));
        }
        if (value instanceof String text) {
            return Texts.isWellFormed(text)
                    ? tagged(KeyTags.STRING, text)
                    : tagged(KeyTags.ILL_FORMED_STRING, BASE64.encodeToString(Texts.units(text)));
        }
        if (value instanceof Enum<?> constant) {
            return tagged(KeyTags.ENUM, Enums.text(constant, serial));
        }
        if (value instanceof Class<?> type) {
            serial.requireAllowed(type);
            return tagged(KeyTags.CLASS, type.getName());
        }
        if (value instanceof URI uri) {
            return tagged(KeyTags.URI, Uris.normalized(uri));
        }
        var ofKeys = KeyAtoms.of(value);
        if (ofKeys != null) {
            if (value instanceof URL) {
                guarded.accept(URL.class);
            }
            return tagged(ofKeys.tag(), ofKeys.text(value));
        }
        if (value.getClass().isArray()) {
            throw new CacheException("a key is or holds an array, and arrays with the same elements are not equal;"
                    + " use a List, or a String");
        }
        return tagged(KeyTags.SERIALIZED, BASE64.encodeToString(serial.writeCanonical(value, isRegular)));
    }

    private static List<String> ordered(List<String> items) {
        var ordered = items.stream()
                .sorted((a, b) ->
                        Arrays.compareUnsigned(a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8)))
                .toList();
        if (Set.copyOf(ordered).size() < ordered.size()) {
            throw new CacheException(
                    "a set or map in a key has the same element twice; an element was changed after it was added");
        }
        return ordered;
    }

    /** Refuses a collection with more elements than a key can hold, before they are written. */
    private static Collection<?> bounded(Collection<?> values) {
        if (values.size() > KeyTags.BYTES_MAX / 3) {
            throw new CacheException("a collection in a key has " + values.size()
                    + " elements, more than a key can hold; use a digest of them");
        }
        return values;
    }

    private static String list(char tag, String name, List<String> items) {
        return tagged(tag, name + KeyTags.OPEN + String.join("" + KeyTags.NEXT, items) + KeyTags.CLOSE);
    }

    private static String tagged(char tag, String text) {
        return "" + tag + KeyTags.MARK + text;
    }

    private static String escaped(String text) {
        var escaped = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (KeyTags.isStructure(text.charAt(i))) {
                escaped.append(KeyTags.ESCAPE);
            }
            escaped.append(text.charAt(i));
        }
        return escaped.toString();
    }
}
