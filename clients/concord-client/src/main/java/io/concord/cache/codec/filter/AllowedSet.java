package io.concord.cache.codec.filter;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Allowed classes, each with the subtypes on which it depends. No declaration lists the subtypes of a type, so the types of their fields
 * are allowed only once an instance has met the subtype. For example, {@code Address} depends on {@code Customer} if a method declares
 * {@code UserDetails}, and {@code Customer} implements that and has an address. Safe for use by several threads.
 */
final class AllowedSet {
    private final Map<Class<?>, List<Class<?>>> subtypes = new ConcurrentHashMap<>();

    /** Adds classes that depend on these subtypes, the outermost first. A known class keeps its subtypes. */
    void add(Collection<Class<?>> classes, List<Class<?>> dependency) {
        classes.forEach(each -> subtypes.putIfAbsent(each, dependency));
    }

    /** Adds a subtype with the dependency of its supertype, and then the classes that it declares. */
    void addSubtype(Class<?> subtype, List<Class<?>> dependency, Collection<Class<?>> declared) {
        var withSubtype = join(dependency, List.of(subtype));
        // Another thread that finds the subtype must find the types of its fields, too.
        declared.forEach(each -> {
            if (each != subtype) {
                subtypes.putIfAbsent(each, withSubtype);
            }
        });
        subtypes.putIfAbsent(subtype, dependency);
    }

    /** Returns the subtypes on which a class depends; null if the set lacks the class. */
    @Nullable List<Class<?>> dependencyOf(Class<?> type) {
        return subtypes.get(type);
    }

    /** Returns the shortest dependency of a matching class; null if none matches. */
    @Nullable List<Class<?>> dependencyOfAny(Predicate<Class<?>> filter) {
        List<Class<?>> shortest = null;
        for (var each : subtypes.entrySet()) {
            if ((shortest == null || each.getValue().size() < shortest.size()) && filter.test(each.getKey())) {
                shortest = each.getValue();
            }
        }
        return shortest;
    }

    Set<Class<?>> classes() {
        return Collections.unmodifiableSet(subtypes.keySet());
    }

    static List<Class<?>> join(List<Class<?>> first, List<Class<?>> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
