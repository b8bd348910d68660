package io.concord.jcache.local;

import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Notice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys of one notice, by their caches. Not thread-safe. */
final class NoticeKeys {
    /** For more keys of a cache, the other instances drop all. */
    private static final int NAMES_MAX = 4_096;

    /** An empty set stands for all keys. */
    private final Map<LocalCache, Set<Integer>> byCache = new LinkedHashMap<>();

    /** @param names empty for all keys */
    void add(LocalCache cache, Collection<Integer> names) {
        var known = byCache.get(cache);
        if (known == null || names.isEmpty()) {
            byCache.put(cache, new LinkedHashSet<>(names));
        } else if (!known.isEmpty()) {
            known.addAll(names);
        }
    }

    void addAll(NoticeKeys others) {
        others.byCache.forEach(this::add);
    }

    Set<LocalCache> caches() {
        return byCache.keySet();
    }

    List<Notice.Part> parts() {
        var parts = new ArrayList<Notice.Part>(byCache.size());
        for (var cache : byCache.entrySet()) {
            var names = cache.getValue();
            parts.add(new Notice.Part(
                    cache.getKey().namespace(), names.size() > NAMES_MAX ? List.of() : List.copyOf(names)));
        }
        return parts;
    }

    /** Keeps this instance from storing the keys. The result undoes that. */
    Runnable block() {
        var blocked = new LinkedHashMap<LocalCache, Set<Long>>();
        byCache.forEach((cache, names) -> blocked.put(cache, cache.announced(names)));
        blocked.forEach((cache, keys) -> cache.changed.addOwn(keys));
        return () -> blocked.forEach((cache, keys) -> cache.changed.removeOwn(keys));
    }

    /** Applies the notice in this instance. */
    void invalidate(long tick) {
        for (var entry : byCache.entrySet()) {
            var slots = new ArrayList<Invalidated.Slot>(entry.getValue().size());
            for (int name : entry.getValue()) {
                slots.add(new Invalidated.Slot(name, tick));
            }
            entry.getKey().cursor.ownTick = tick;
            entry.getKey().invalidate(new Invalidated(slots.isEmpty() ? tick : 0, slots));
        }
    }
}
