package io.concord.cache.codec.keys;

import io.concord.cache.codec.filter.CheckedOutput;
import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.HibernateValues;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.ObjectShape;
import io.concord.cache.codec.text.KeyTags;
import io.concord.jcache.api.UnsupportedKeyException;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a key that equals a given one and has another text. An eviction with it would miss the entry. The search changes
 * one part of a copy after the other, and asks the application's {@code equals}. Safe for use by several threads.
 *
 * <p>It finds these keys:
 *
 * <ul>
 *   <li>{@code equals} ignores a written field, case, trailing spaces, a scale, a time zone, or the order of a list.
 *   <li>The comparator of a sorted set or map ignores such a difference.
 *   <li>The key equals an object of its superclass, or of another subclass.
 * </ul>
 */
final class KeyEquality {
    private static final int DEPTH_MAX = 64;

    private final KeyWriter writer;
    private final KeyVariants variants = new KeyVariants();
    private final Map<Class<?>, ObjectShape> copiers = new ConcurrentHashMap<>();

    /**
     * A place in an object whose {@code equals} the application has written.
     *
     * @param with returns a copy of the owner with another value in this place
     */
    private record Place(Object owner, Function<@Nullable Object, Object> with) {
        Place inside(KeyParts parts, int index) {
            return new Place(owner, value -> with.apply(parts.with(index, value)));
        }
    }

    KeyEquality(KeyWriter writer) {
        this.writer = writer;
    }

    /** @throws UnsupportedKeyException if the search finds such a key */
    void requireOneText(Object key) throws ReflectiveOperationException {
        if (CheckedOutput.isLeaf(key)) {
            return;
        }
        var dates = new HashSet<Class<?>>();
        search(key, null, 0, dates);
        if (dates.size() > 1) {
            throw refusal(key, "it mixes java.util.Date, java.sql.Date or java.sql.Time");
        }
    }

    private void search(@Nullable Object part, @Nullable Place outer, int depth, Set<Class<?>> dates)
            throws ReflectiveOperationException {
        var value = part == null ? null : HibernateValues.entityInKey(part);
        if (value != null && EqualDates.isOne(value)) {
            dates.add(value.getClass());
        }
        if (value == null || CheckedOutput.isLeaf(value)) {
            return;
        }
        if (depth > DEPTH_MAX) {
            throw refusal(value, "it is nested too deeply");
        }
        LazyParts.requireLoaded(value);
        if (variants.areConfusedBy(value)) {
            throw refusal(value, "its comparator takes different elements for the same");
        }
        var container = KeyParts.ofContainer(value);
        if (container != null) {
            for (int i = 0; i < container.values().size(); i++) {
                // The owner treats all elements alike, so two are enough: a key and a value of a map.
                var place = outer != null && i < 2 ? outer.inside(container, i) : null;
                var element = container.values().get(i);
                if (place == null || isCompared(element, Object.class, place, "an element")) {
                    search(element, place, depth + 1, dates);
                }
            }
        } else if (!isOfJdk(value.getClass())) {
            searchFields(value, outer, depth, dates);
        }
    }

    private void searchFields(Object value, @Nullable Place outer, int depth, Set<Class<?>> dates)
            throws ReflectiveOperationException {
        var type = value.getClass();
        var hasEquals = ObjectShape.hasEquals(type);
        if (!hasEquals && outer == null) {
            return;
        }
        var isOwner = hasEquals && !hasGeneratedEquals(type);
        // First, because it may fill fields that are computed on demand.
        int hash = isOwner ? value.hashCode() : 0;
        if (ofSuperclass(value) != null) {
            throw refusal(value, "it equals an object of its superclass");
        }
        var sibling = Siblings.copyOf(value);
        if (sibling != null && areEqual(value, () -> sibling)) {
            throw refusal(value, "it equals objects of other subclasses of its superclass");
        }
        var parts = parts(value);
        var place = outer != null && areEqual(outer.owner(), () -> outer.with().apply(parts.copy())) ? outer : null;
        if (place == null && isOwner && areEqual(value, parts::copy)) {
            place = new Place(value, Objects::requireNonNull);
        } else if (place == null && !type.isRecord()) {
            // A constant that is equal only to itself.
            return;
        }
        for (int i = 0; i < parts.values().size(); i++) {
            var part = parts.values().get(i);
            var field = parts.fields().get(i);
            var inner = place == null ? null : place.inside(parts, i);
            if (inner == null || isCompared(value, field, part, inner)) {
                if (isOwner && value instanceof Serializable && isStoredHash(field, part, hash) && holdsEnum(parts)) {
                    throw refusal(value, "its field " + field.getName() + " has another value in each JVM");
                }
                search(part, inner, depth + 1, dates);
            }
        }
    }

    private boolean isCompared(Object holder, Field field, @Nullable Object value, Place place) {
        var name = "the field " + field.getName();
        var isSerialized = holder instanceof Serializable && DeclaredTypes.isSerialized(field);
        if (value == null
                && (isSerialized || holder instanceof Record)
                && variants.of(null, field.getType()).isEmpty()) {
            throw refusal(holder, name + " is null and has an abstract class, so that equals cannot be checked");
        }
        var isCompared = isCompared(value, field.getType(), place, name);
        // An object that is written by its fields would be serialized if the ignored ones had other values.
        if (!isCompared && isSerialized && writer.text(holder).charAt(0) == KeyTags.OBJECT) {
            throw refusal(holder, "its equals ignores " + name);
        }
        return isCompared;
    }

    /** Returns false if neither {@code equals} nor the text depends on the place. */
    private boolean isCompared(@Nullable Object value, Class<?> type, Place place, String name) {
        var isFirst = true;
        for (var variant : variants.of(value, type)) {
            if (!isFirst && variants.repeats(value, variant, type)) {
                continue;
            }
            if (areEqual(place.owner(), () -> place.with().apply(variant))) {
                if (!haveOneText(place.owner(), place.with().apply(variant))) {
                    throw refusal(place.owner(), "its equals ignores differences in " + name);
                }
                if (isFirst) {
                    return false;
                }
            }
            isFirst = false;
        }
        return true;
    }

    private boolean haveOneText(Object one, Object other) {
        try {
            return writer.text(one).equals(writer.text(other));
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Compares as a hash table does. An exception counts as a difference, because the other object may break an invariant. */
    static boolean areEqual(Object one, Supplier<Object> maker) {
        try {
            var other = maker.get();
            return one.equals(other) && other.equals(one) && one.hashCode() == other.hashCode();
        } catch (RuntimeException | AssertionError | AbstractMethodError e) {
            return false;
        }
    }

    private static boolean isStoredHash(Field field, @Nullable Object value, int hash) {
        return Integer.valueOf(hash).equals(value)
                && DeclaredTypes.isSerialized(field)
                && field.getName().toLowerCase(Locale.ROOT).contains("hash");
    }

    private static boolean holdsEnum(@Nullable KeyParts parts) {
        return parts != null
                && parts.values().stream()
                        .anyMatch(part ->
                                part instanceof Enum || (part != null && holdsEnum(KeyParts.ofContainer(part))));
    }

    /** Returns the key with the entity for each proxy of Hibernate, and with objects of the superclass where these are equal. */
    Object withoutSubclasses(Object part) throws ReflectiveOperationException {
        var key = HibernateValues.entityInKey(part);
        LazyParts.requireLoaded(key);
        var parts = key instanceof Record ? parts(key) : KeyParts.ofContainer(key);
        if (parts != null) {
            var values = new ArrayList<@Nullable Object>();
            for (var value : parts.values()) {
                values.add(value == null ? null : withoutSubclasses(value));
            }
            return parts.maker().apply(values);
        }
        var general = key instanceof Enum ? null : ofSuperclass(key);
        return general == null ? key : withoutSubclasses(general);
    }

    private @Nullable Object ofSuperclass(Object value) throws ReflectiveOperationException {
        for (var type = value.getClass().getSuperclass(); type != null && !isOfJdk(type); type = type.getSuperclass()) {
            if (!Modifier.isAbstract(type.getModifiers())) {
                var copy = KeyParts.ofFields(value, copier(type)).copy();
                if (areEqual(value, () -> copy)) {
                    return copy;
                }
            }
        }
        return null;
    }

    KeyParts parts(Object value) throws ReflectiveOperationException {
        return value instanceof Record
                ? KeyParts.ofRecord(value, writer.shapes().ofRecord(value.getClass()))
                : KeyParts.ofFields(value, copier(value.getClass()));
    }

    private ObjectShape copier(Class<?> type) throws ReflectiveOperationException {
        var shape = copiers.get(type);
        if (shape == null) {
            shape = new ObjectShape(ObjectShape.blank(type), ObjectShape.instanceFields(type));
            shape.fields().forEach(field -> field.setAccessible(true));
            copiers.put(type, shape);
        }
        return shape;
    }

    /** The compiler makes both methods final. */
    private static boolean hasGeneratedEquals(Class<?> type) throws NoSuchMethodException {
        return type.isRecord()
                && Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers())
                && Modifier.isFinal(type.getMethod("hashCode").getModifiers());
    }

    /** Includes internal classes, such as those of paths and charsets. */
    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    private static UnsupportedKeyException refusal(Object value, String reason) {
        return new UnsupportedKeyException(
                "a key is or holds a " + value.getClass().getName() + ", and " + reason
                        + "; an eviction with an equal key could miss the entry, so use its id or name as the key");
    }
}
