package io.concord.spring.boot.internal.refresh;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives a map, list or set new content. It never clears one, because other threads go on reading it. */
final class ConfigCollections {
    private ConfigCollections() {}

    /** The unmodifiable collections and the views of the JDK are nested classes. */
    static boolean isModifiable(Object old) {
        var type = old.getClass().getName();
        return type.startsWith("java.util.")
                && (!type.contains("$") || type.contains("$Synchronized") || type.endsWith("$KeySetView"))
                && (old instanceof Map || old instanceof List || old instanceof Set);
    }

    // Justification: both collections come from the same field, so their elements have the same type.
    @SuppressWarnings("unchecked")
    static void refill(Object old, @Nullable Object next) {
        Collection<?> elements = next instanceof Collection<?> some ? some : new ArrayList<>();
        if (old instanceof Map) {
            refillMap((Map<Object, Object>) old, next instanceof Map<?, ?> map ? map : Map.of());
        } else if (old instanceof List) {
            refillList((List<Object>) old, new ArrayList<>(elements));
        } else {
            refillSet((Set<Object>) old, elements);
        }
    }

    private static void refillMap(Map<Object, Object> old, Map<?, ?> next) {
        old.putAll(next);
        old.keySet().retainAll(next.keySet());
        if (old instanceof LinkedHashMap && !haveSameOrder(old.keySet(), next.keySet())) {
            next.forEach((key, value) -> {
                old.remove(key);
                old.put(key, value);
            });
        }
    }

    private static void refillList(List<Object> old, List<?> next) {
        for (int i = 0; i < next.size(); i++) {
            if (i < old.size()) {
                old.set(i, next.get(i));
            } else {
                old.add(next.get(i));
            }
        }
        while (old.size() > next.size()) {
            old.remove(old.size() - 1);
        }
    }

    private static void refillSet(Set<Object> old, Collection<?> next) {
        old.addAll(next);
        old.retainAll(next);
        if (old instanceof LinkedHashSet && !haveSameOrder(old, next)) {
            next.forEach(element -> {
                old.remove(element);
                old.add(element);
            });
        }
    }

    private static boolean haveSameOrder(Collection<?> one, Collection<?> other) {
        return new ArrayList<Object>(one).equals(new ArrayList<Object>(other));
    }
}
