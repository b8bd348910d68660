package io.concord.jcache.api;

import java.util.Optional;

/**
 * Says whether a cache makes room by evicting entries, and at which size. If all settings are empty, they stay as they are in the cluster.
 * Otherwise an empty limit removes the limit that an application has set before.
 * The operator's settings of the namespace override these, see {@code docs/shared/memory.md}.
 *
 * @param evictable if empty, a limit makes the cache evictable. A cache that is not evictable refuses writes at its limit
 * @param maxEntries limit of the number of entries; 0 removes it for shared values, and restores the default of 10,000 for local values
 * @param maxBytes limit of the total size of keys, values, content types and tags; 0 removes it
 */
public record Eviction(Optional<Boolean> evictable, Optional<Long> maxEntries, Optional<Long> maxBytes) {
    public static final Eviction UNSET = new Eviction(Optional.empty(), Optional.empty(), Optional.empty());

    public Eviction {
        maxEntries.ifPresent(limit -> requireLimit("max-entries", limit));
        maxBytes.ifPresent(limit -> requireLimit("max-size", limit));
    }

    public Eviction withEvictable(boolean evicts) {
        return new Eviction(Optional.of(evicts), maxEntries, maxBytes);
    }

    public Eviction withMaxEntries(long entries) {
        return new Eviction(evictable, Optional.of(entries), maxBytes);
    }

    public Eviction withMaxBytes(long bytes) {
        return new Eviction(evictable, maxEntries, Optional.of(bytes));
    }

    private static void requireLimit(String name, long limit) {
        if (limit < 0) {
            throw new IllegalArgumentException(name + " is " + limit
                    + "; it must be positive, or 0 for no limit on shared values and the default for local ones");
        }
    }
}
