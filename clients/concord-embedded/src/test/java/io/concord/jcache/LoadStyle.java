package io.concord.jcache;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;

/** The ways in which libraries load a missing value through JCache. */
enum LoadStyle {
    GET_AND_PUT,
    /** Shiro returns the previous value from its put. */
    GET_AGAIN_AND_PUT,
    GET_AND_PUT_IF_ABSENT,
    GET_ALL_AND_PUT_ALL,
    CONTAINS_KEY_AND_PUT,
    INVOKE,
    READ_THROUGH,
    READ_ALL_THROUGH;

    MutableConfiguration<Integer, String> of(PriceTable table) {
        return table.cached(this == READ_THROUGH || this == READ_ALL_THROUGH, false);
    }

    /** The table must have the key. */
    String find(Cache<Integer, String> cache, PriceTable table, int key) {
        var found = switch (this) {
            case GET_ALL_AND_PUT_ALL, READ_ALL_THROUGH ->
                cache.getAll(Set.of(key)).get(key);
            case CONTAINS_KEY_AND_PUT -> cache.containsKey(key) ? cache.get(key) : null;
            case INVOKE ->
                cache.<String>invoke(key, (entry, arguments) -> {
                    if (!entry.exists()) {
                        entry.setValue(table.load(key));
                    }
                    return entry.getValue();
                });
            default -> cache.get(key);
        };
        return found != null ? found : stored(cache, key, Objects.requireNonNull(table.load(key)));
    }

    private String stored(Cache<Integer, String> cache, int key, String row) {
        switch (this) {
            case GET_AGAIN_AND_PUT -> {
                cache.get(key);
                cache.put(key, row);
            }
            case GET_AND_PUT_IF_ABSENT -> cache.putIfAbsent(key, row);
            case GET_ALL_AND_PUT_ALL -> cache.putAll(Map.of(key, row));
            default -> cache.put(key, row);
        }
        return row;
    }
}
