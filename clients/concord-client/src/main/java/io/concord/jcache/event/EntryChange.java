package io.concord.jcache.event;

import javax.cache.Cache;
import javax.cache.event.CacheEntryEvent;
import javax.cache.event.EventType;
import org.jspecify.annotations.Nullable;

/** A change with its decoded key and values. It is decoded once for all listeners. */
record EntryChange<K, V>(
        Cache<K, V> cache,
        EventType type,
        K key,
        @Nullable V value,
        @Nullable V oldValue) {

    /**
     * Returns the event for a listener. The last value of a removed or expired entry counts as an old value, too: the TCK expects
     * neither value if the listener did not request old ones.
     */
    CacheEntryEvent<K, V> event(boolean withOldValue) {
        var gone = type == EventType.REMOVED || type == EventType.EXPIRED;
        return new CacheEvent<>(cache, type, key, gone && !withOldValue ? null : value, withOldValue ? oldValue : null);
    }
}
