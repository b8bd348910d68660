package io.concord.cache.codec.reflect;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Helpers for classes and their names. */
public final class Classes {
    /** The primitive types by name. Class loaders do not find them. */
    public static final Map<String, Class<?>> PRIMITIVES = Map.of(
            "boolean", boolean.class,
            "byte", byte.class,
            "char", char.class,
            "double", double.class,
            "float", float.class,
            "int", int.class,
            "long", long.class,
            "short", short.class,
            "void", void.class);

    private Classes() {}

    /** Returns the innermost type of an array's elements, and any other type itself. */
    public static Class<?> element(Class<?> type) {
        var element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        return element;
    }

    /** Returns the names in a text. Each line has the common beginning of some names, and then the rest of each. */
    public static Set<String> names(String lines) {
        return lines.lines()
                .map(line -> line.split(" ", -1))
                .flatMap(words -> Arrays.stream(words, 1, words.length).map(words[0]::concat))
                .collect(Collectors.toUnmodifiableSet());
    }
}
