package io.concord.cache.codec.reflect;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Converts the collections and arrays that were read from a key to the types that the fields of its class declare. */
final class Containers {
    private Containers() {}

    /**
     * Returns a copy of a collection, map or array that has this type, and any other value as it is.
     *
     * @param generic the type with its arguments
     */
    static @Nullable Object as(Class<?> type, Type generic, @Nullable Object value)
            throws ReflectiveOperationException {
        if (value == null || type.isInstance(value)) {
            return value;
        }
        if (value instanceof Object[] elements && type.isArray()) {
            var array = Array.newInstance(type.getComponentType(), elements.length);
            for (int i = 0; i < elements.length; i++) {
                Array.set(array, i, as(type.getComponentType(), type.getComponentType(), elements[i]));
            }
            return array;
        }
        if (type == EnumSet.class || type == EnumMap.class) {
            return ofEnums((Class<?>) ((ParameterizedType) generic).getActualTypeArguments()[0], value);
        }
        if (value instanceof Map<?, ?> map) {
            return type.isAssignableFrom(TreeMap.class) ? new TreeMap<>(map) : copy(type, Map.class, map);
        }
        if (value instanceof Collection<?> elements) {
            return type.isAssignableFrom(TreeSet.class)
                    ? new TreeSet<>(elements)
                    : copy(type, Collection.class, elements);
        }
        return value;
    }

    // Justification: the type of the constants is known only at run time, and both collections check it.
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object ofEnums(Class constants, Object value) {
        if (value instanceof Map map) {
            var copy = new EnumMap(constants);
            copy.putAll(map);
            return copy;
        }
        var copy = EnumSet.noneOf(constants);
        copy.addAll((Collection) value);
        return copy;
    }

    /** Uses the copy constructor, or {@code copyOf} for classes without one, such as Guava's. */
    private static Object copy(Class<?> type, Class<?> kind, Object value) throws ReflectiveOperationException {
        if (!kind.isAssignableFrom(type)) {
            return value;
        }
        try {
            return type.getConstructor(kind).newInstance(value);
        } catch (NoSuchMethodException e) {
            return type.getMethod("copyOf", kind).invoke(null, value);
        }
    }
}
