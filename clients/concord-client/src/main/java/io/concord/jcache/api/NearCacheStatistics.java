package io.concord.jcache.api;

/**
 * The counters of one near cache in this JVM, since the cache was opened. Get them with {@code
 * cache.unwrap(NearCacheStatistics.class)}. They count even if the statistics of JSR-107 are disabled.
 */
public interface NearCacheStatistics {
    /** Returns how many reads found their entry in memory, without a request to the cluster. */
    long localHits();

    /** Returns how many borrowed entries a {@code coherent} near cache has given back for a write. */
    long recalls();

    /** Returns how many reads {@link OnUnavailable#STALE} has answered with a value that may be old. */
    default long staleHits() {
        return 0;
    }

    /** Returns the current number of {@link Values#LOCAL local} values. */
    default long localEntries() {
        return 0;
    }

    /** Returns how many {@link Values#LOCAL local} values were dropped for a reason. */
    default long localDrops(DropReason reason) {
        return 0;
    }
}
