package io.concord.quarkus.runtime;

import io.quarkus.cache.Cache;
import io.quarkus.cache.CompositeCacheKey;
import io.quarkus.cache.DefaultCacheKey;
import io.quarkus.cache.runtime.AbstractCache;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the key classes of Quarkus into lists, which all instances can compare. */
final class Keys {
    private Keys() {}

    /** A list of the application is wrapped, so that it differs from several arguments. */
    static Object toEngine(Object key) {
        Objects.requireNonNull(key, AbstractCache.NULL_KEYS_NOT_SUPPORTED_MSG);
        if (key instanceof CompositeCacheKey composite) {
            return elements(composite.getKeyElements());
        }
        return key instanceof DefaultCacheKey ? List.of() : key instanceof List ? List.of(key) : key;
    }

    /** The engine's key has copies of arrays. Call this after a load, so that the engine sees whether their elements have changed. */
    // Justification: toEngine has made the list.
    @SuppressWarnings("unchecked")
    static void update(Object ofEngine, Object key) {
        if (key instanceof CompositeCacheKey composite && hasCopiedPart(composite)) {
            var now = elements(composite.getKeyElements());
            if (!now.equals(ofEngine)) {
                Collections.copy((List<@Nullable Object>) ofEngine, now);
            }
        }
    }

    private static boolean hasCopiedPart(CompositeCacheKey key) {
        for (var element : key.getKeyElements()) {
            if (element instanceof CompositeCacheKey
                    || (element != null && element.getClass().isArray())) {
                return true;
            }
        }
        return false;
    }

    private static List<@Nullable Object> elements(Object array) {
        var elements = new ArrayList<@Nullable Object>(Array.getLength(array));
        for (int i = 0; i < Array.getLength(array); i++) {
            var element = Array.get(array, i);
            var plain = element instanceof CompositeCacheKey nested ? nested.getKeyElements() : element;
            elements.add(plain != null && plain.getClass().isArray() ? elements(plain) : plain);
        }
        return elements;
    }

    /** An array within a composite key stays a list. */
    static Object toApplication(Object key, Cache cache) {
        if (!(key instanceof List<?> elements)) {
            return key;
        }
        if (elements.isEmpty()) {
            return cache.getDefaultKey();
        }
        return elements.size() == 1 && elements.get(0) instanceof List<?> own
                ? own
                : new CompositeCacheKey(elements.toArray());
    }
}
