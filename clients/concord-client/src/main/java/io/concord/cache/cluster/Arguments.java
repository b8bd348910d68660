package io.concord.cache.cluster;

import java.util.Objects;
import java.util.Set;

/**
 * Checks the arguments of a cache's methods: they must not be null and must have the configured types, which a raw reference can
 * evade.
 */
public record Arguments<K, V>(Class<K> keyType, Class<V> valueType) {
    public void key(K key) {
        require(key, "key", keyType);
    }

    public void value(V value) {
        require(value, "value", valueType);
    }

    public void keys(Set<? extends K> keys) {
        Objects.requireNonNull(keys, "keys");
        keys.forEach(this::key);
    }

    private static void require(Object argument, String what, Class<?> type) {
        Objects.requireNonNull(argument, what);
        if (!type.isInstance(argument)) {
            throw new ClassCastException("the " + what + " is a "
                    + argument.getClass().getName() + "; the cache is configured for " + type.getName());
        }
    }
}
