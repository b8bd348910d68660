package io.concord.spring.comparison;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.PageImpl;
import org.springframework.util.ReflectionUtils;

/** Writes down what a caller can see of an object, without relying on its {@code equals}. */
final class Description {
    private final Map<Object, Integer> path = new IdentityHashMap<>();

    private Description() {}

    static String of(@Nullable Object value) {
        return new Description().any(value);
    }

    private String any(@Nullable Object value) {
        if (value == null) {
            return "null";
        }
        if (value == Graphs.Singleton.INSTANCE) {
            return "the singleton";
        }
        var level = path.putIfAbsent(value, path.size());
        if (level != null) {
            return "back to " + level;
        }
        var text = value.getClass().getPackage() == getClass().getPackage() ? own(value) : ofLibrary(value);
        path.remove(value);
        return text;
    }

    private String own(Object value) {
        var parts = new ArrayList<String>();
        ReflectionUtils.doWithFields(
                value.getClass(),
                field -> {
                    field.setAccessible(true);
                    parts.add(field.getName() + "=" + any(field.get(value)));
                },
                field -> !Modifier.isStatic(field.getModifiers())
                        && !field.isSynthetic()
                        && field.getDeclaringClass().getPackage() == getClass().getPackage());
        if (value instanceof Collection<?>) {
            parts.add(ofLibrary(value));
        }
        if (value instanceof Graphs.Pair pair && pair.left() instanceof Graphs.Bean && pair.left() == pair.right()) {
            parts.add("shared");
        }
        return value.getClass().getSimpleName() + parts;
    }

    private String ofLibrary(Object value) {
        if (value instanceof Map<?, ?> map) {
            return "Map"
                    + ordered(
                            map, map.keySet().stream().map(key -> member(map.keySet(), key) + "=" + any(map.get(key))));
        }
        if (value instanceof Set<?> set) {
            return "Set" + ordered(set, set.stream().map(element -> member(set, element)));
        }
        if (value instanceof Collection<?> all) {
            return all.stream().map(this::any).toList().toString();
        }
        if (value instanceof Optional<?> optional) {
            return "Optional " + any(optional.orElse(null));
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return any(entry.getKey()) + "=" + any(entry.getValue());
        }
        if (value instanceof PageImpl<?> page) {
            return page.getPageable() + " of " + page.getTotalElements() + any(page.getContent());
        }
        var type = value.getClass().getSimpleName();
        if (value.getClass().isArray()) {
            return type
                    + IntStream.range(0, Array.getLength(value))
                            .mapToObj(i -> any(Array.get(value, i)))
                            .toList();
        }
        return type + " " + (value instanceof Date date ? date.toInstant() : value);
    }

    private String member(Set<?> set, Object element) {
        boolean upper = element instanceof String text && set.contains(text.toUpperCase(Locale.ROOT));
        return any(element) + (set.contains(element) ? "" : " (not found)") + (upper ? " (also in upper case)" : "");
    }

    private static List<String> ordered(Object collection, Stream<String> parts) {
        boolean hasOrder = Stream.of(LinkedHashMap.class, LinkedHashSet.class, SortedMap.class, SortedSet.class)
                .anyMatch(type -> type.isInstance(collection));
        return (hasOrder ? parts : parts.sorted()).toList();
    }
}
