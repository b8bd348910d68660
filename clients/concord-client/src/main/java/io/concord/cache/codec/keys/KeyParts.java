package io.concord.cache.codec.keys;

import io.concord.cache.codec.reflect.DeclaredTypes;
import io.concord.cache.codec.reflect.HibernateValues;
import io.concord.cache.codec.reflect.LazyParts;
import io.concord.cache.codec.reflect.ObjectShape;
import io.concord.cache.codec.reflect.RecordShape;
import io.concord.cache.codec.reflect.SimpleKeys;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of an object in a key: its elements, components or fields.
 *
 * @param fields the field of each value; empty for a container
 * @param maker creates such an object of other values, and may fail for them
 */
public record KeyParts(
        List<@Nullable Object> values, List<Field> fields, Function<List<@Nullable Object>, Object> maker) {
    /** Returns null if the object is no collection, array, {@code Optional} or list of arguments, or is not loaded. */
    public static @Nullable KeyParts ofContainer(Object object) {
        if (LazyParts.isNotLoaded(object)) {
            return null;
        }
        if (SimpleKeys.isOne(object)) {
            return of(SimpleKeys.arguments(object), values -> SimpleKeys.make(object.getClass(), values));
        }
        if (object instanceof List<?> list) {
            return of(list, values -> values);
        }
        if (object instanceof Set<?> set) {
            return of(set, LinkedHashSet::new);
        }
        if (object instanceof Map<?, ?> map) {
            var flat = new ArrayList<@Nullable Object>();
            map.forEach((key, value) -> flat.addAll(Arrays.asList(key, value)));
            return of(flat, KeyParts::map);
        }
        if (object instanceof Map.Entry<?, ?> entry && DeclaredTypes.isOfJdk(object.getClass())) {
            return of(
                    Arrays.asList(entry.getKey(), entry.getValue()),
                    values -> new AbstractMap.SimpleEntry<>(values.get(0), values.get(1)));
        }
        if (object instanceof Optional<?> optional) {
            return of(Arrays.asList(optional.orElse(null)), values -> Optional.ofNullable(values.get(0)));
        }
        return object instanceof Object[] array
                ? of(
                        Arrays.asList(array),
                        values -> values.toArray(
                                (Object[]) Array.newInstance(array.getClass().getComponentType(), 0)))
                : null;
    }

    private static KeyParts of(Iterable<?> elements, Function<List<@Nullable Object>, Object> maker) {
        var values = new ArrayList<@Nullable Object>();
        elements.forEach(values::add);
        return new KeyParts(values, List.of(), maker);
    }

    private static Object map(List<@Nullable Object> flat) {
        var map = new LinkedHashMap<@Nullable Object, @Nullable Object>();
        IntStream.range(0, flat.size() / 2).forEach(i -> map.put(flat.get(2 * i), flat.get(2 * i + 1)));
        return map;
    }

    static KeyParts ofRecord(Object record, RecordShape shape) throws NoSuchFieldException {
        var fields = new ArrayList<Field>();
        for (var accessor : shape.accessors()) {
            fields.add(record.getClass().getDeclaredField(accessor.getName()));
        }
        return new KeyParts(shape.components(record), fields, shape::make);
    }

    /** @param shape that of the object's class, or of a superclass */
    static KeyParts ofFields(Object object, ObjectShape shape) throws IllegalAccessException {
        var values = new ArrayList<@Nullable Object>();
        for (var field : shape.fields()) {
            values.add(HibernateValues.forCopy(field, object));
        }
        return new KeyParts(values, shape.fields(), shape::make);
    }

    Object copy() {
        return maker.apply(values);
    }

    Object with(int index, @Nullable Object value) {
        var changed = new ArrayList<>(values);
        changed.set(index, value);
        return maker.apply(changed);
    }
}
