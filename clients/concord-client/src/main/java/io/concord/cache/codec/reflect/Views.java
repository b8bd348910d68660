package io.concord.cache.codec.reflect;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Copies the views of the JDK's collections, so that they can be serialized. */
public final class Views {
    private Views() {}

    /**
     * Returns a serializable copy of the JDK's collections that are not serializable, such as a part of a list or the values of a
     * map, and of the entries of maps. Returns null for any other object.
     */
    public static @Nullable Object copyOf(Object object) {
        return DeclaredTypes.isOfJdk(object.getClass()) ? elementsOf(object) : null;
    }

    /** Like {@link #copyOf}, for the collections of any library. */
    static @Nullable Object elementsOf(Object object) {
        if (object instanceof SortedMap<?, ?> sorted) {
            return new TreeMap<>(sorted);
        }
        if (object instanceof Map.Entry<?, ?> entry) {
            return new SimpleImmutableEntry<>(entry);
        }
        if (object instanceof Map<?, ?> map) {
            return new LinkedHashMap<>(map);
        }
        if (object instanceof SortedSet<?> sorted) {
            return new TreeSet<>(sorted);
        }
        if (object instanceof Set<?> set) {
            return new LinkedHashSet<>(set);
        }
        return object instanceof Collection<?> collection ? new ArrayList<>(collection) : null;
    }
}
