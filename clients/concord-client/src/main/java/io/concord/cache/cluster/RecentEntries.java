package io.concord.cache.cluster;

import io.concord.core.model.Key;
import io.concord.core.model.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a few small entries as this cache last read or wrote them. A conditional change starts from these bytes instead of
 * reading the entry again. Old bytes do no harm: the store compares the revision, and returns the current entry if it differs.
 * Thread-safe.
 */
public final class RecentEntries {
    private static final int ENTRIES_MAX = 64;
    private static final int BYTES_MAX = 16 * 1024;

    /** An entry, which may have changed since. */
    public record Recent(Value value, long revision, long version) {}

    private final Map<Key, Recent> entries = new LinkedHashMap<>();

    synchronized void keep(Key key, Value value, long revision, long version) {
        // Removing it first moves the entry to the end: the oldest one is dropped.
        entries.remove(key);
        if (value.size() <= BYTES_MAX) {
            entries.put(key, new Recent(value, revision, version));
            if (entries.size() > ENTRIES_MAX) {
                entries.remove(entries.keySet().iterator().next());
            }
        }
    }

    synchronized void clear() {
        entries.clear();
    }

    synchronized @Nullable Recent get(Key key) {
        return entries.get(key);
    }
}
