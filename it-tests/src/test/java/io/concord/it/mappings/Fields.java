package io.concord.it.mappings;

import jakarta.persistence.Entity;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;

/** Reads and changes the generated entities. */
final class Fields {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            var fields = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                    .sorted(Comparator.comparing(Field::getName))
                    .toList();
            fields.forEach(field -> field.setAccessible(true));
            return fields;
        }
    };

    private Fields() {}

    /** Returns all that an application can see of an object. Related entities show their id and score. */
    static String describe(@Nullable Object object) {
        var loaded = Hibernate.unproxy(object);
        if (loaded == null || !loaded.getClass().isAnnotationPresent(Entity.class)) {
            return ofValue(loaded);
        }
        return loaded.getClass().getSimpleName() + ofFields(loaded);
    }

    private static String ofFields(Object object) {
        return fieldsOf(object.getClass()).stream()
                .map(field -> field.getName() + "=" + ofValue(get(object, field.getName())))
                .toList()
                .toString();
    }

    private static String ofValue(@Nullable Object given) {
        var value = Hibernate.unproxy(given);
        if (value == null || value instanceof String || value instanceof Number) {
            return String.valueOf(value);
        }
        if (value instanceof Collection<?> elements) {
            var texts = elements.stream().map(Fields::ofValue);
            return (value instanceof Set ? texts.sorted() : texts).toList().toString();
        }
        if (value.getClass().isAnnotationPresent(Entity.class)) {
            return value.getClass().getSimpleName() + get(value, "id") + "/" + get(value, "score");
        }
        if (value instanceof Object[] elements) {
            return ofValue(Arrays.asList(elements));
        }
        if (value instanceof Map<?, ?> map) {
            return new TreeMap<>(map).toString();
        }
        if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        }
        return value instanceof Date date ? Long.toString(date.getTime()) : ofFields(value);
    }

    /** Changes a value without replacing it. */
    @SuppressWarnings("unchecked")
    static void changeInPlace(@Nullable Object value, int number) {
        if (value instanceof List<?> list && !(list.get(0) instanceof String)) {
            changeInPlace(list.get(0), number);
        } else if (value instanceof Collection<?> texts) {
            ((Collection<String>) texts).add("v" + number);
        } else if (value instanceof Map<?, ?> map) {
            ((Map<String, String>) map).put("k", "v" + number);
        } else if (value instanceof String[] texts) {
            texts[0] = "v" + number;
        } else if (value instanceof byte[] bytes) {
            bytes[0] = (byte) number;
        } else if (value instanceof Date date) {
            date.setTime(1_000L * number);
        } else if (value != null) {
            fieldsOf(value.getClass()).forEach(field -> changeInPlace(get(value, field.getName()), number));
        }
    }

    static List<Field> fieldsOf(Class<?> type) {
        return FIELDS.get(type);
    }

    static @Nullable Object get(Object object, String name) {
        var loaded = Hibernate.unproxy(object);
        try {
            return field(loaded, name).get(loaded);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    static void set(Object object, String name, @Nullable Object value) {
        var loaded = Hibernate.unproxy(object);
        try {
            field(loaded, name).set(loaded, value);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static Field field(Object object, String name) {
        return fieldsOf(object.getClass()).stream()
                .filter(field -> field.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no field " + name));
    }
}
