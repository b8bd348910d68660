package io.concord.jdbc;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Finds the associations in a result that are not loaded yet. A caller can load them into the cached object. */
final class LazyParts {
    private static final int OBJECTS_MAX = 200_000;
    private static final Pattern OPAQUE = Pattern.compile("(java|javax|jdk|sun|org[.]hibernate)[.].*");

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .filter(each -> !OPAQUE.matcher(each.getName()).matches())
                    .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive())
                    .filter(Field::trySetAccessible)
                    .toList();
        }
    };

    private LazyParts() {}

    /** @param content returns the object behind a loaded proxy, and any other object itself */
    static List<Object> of(
            @Nullable Object result, Recording load, Predicate<Object> isLazy, UnaryOperator<Object> content) {
        var lazy = new ArrayList<Object>();
        var seen = Collections.newSetFromMap(new IdentityHashMap<>());
        var due = new ArrayDeque<Object>(result == null ? List.of() : List.of(result));
        try {
            while (!due.isEmpty() && seen.size() < OBJECTS_MAX) {
                var object = due.pop();
                if (isLazy.test(object)) {
                    lazy.add(object);
                } else {
                    partsOf(content.apply(object))
                            .filter(Objects::nonNull)
                            .filter(seen::add)
                            .forEach(due::add);
                }
            }
        } catch (RuntimeException e) {
            load.doubt("its result cannot be searched for lazy associations: "
                    + e.getClass().getName());
        }
        if (!due.isEmpty()) {
            load.doubt("its result has too many objects to search them for lazy associations");
        }
        return lazy;
    }

    private static Stream<?> partsOf(Object object) {
        if (object instanceof Object[] array) {
            return Arrays.stream(array);
        }
        if (object instanceof Collection<?> collection) {
            return collection.stream();
        }
        if (object instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream());
        }
        if (object instanceof Map.Entry<?, ?> entry) {
            return Stream.of(entry.getKey(), entry.getValue());
        }
        if (object instanceof AtomicReference<?> reference) {
            return Stream.ofNullable(reference.get());
        }
        if (object instanceof Optional<?> optional) {
            return optional.stream();
        }
        return FIELDS.get(object.getClass()).stream().map(field -> ReflectionUtils.getField(field, object));
    }
}
