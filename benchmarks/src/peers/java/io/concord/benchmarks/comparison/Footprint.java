package io.concord.benchmarks.comparison;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.util.Locale;

/** The heap that the entries of a cache occupy. Objects that existed before the cache was filled do not count. */
record Footprint(long bytes, long entries) {
    /** Fills an empty cache, and empties it again so that its entries cannot vanish during the next measurement. */
    @SuppressWarnings("CheckReturnValue") // Reads serve to fill the caches.
    static Footprint of(LoadingCache<Long, Long> cache, Iterable<Long> keys) {
        // The first read opens the cache, which is no cost of its entries.
        cache.get(keys.iterator().next());
        long before = liveBytes();
        keys.forEach(cache::get);
        cache.cleanUp();
        long entries = cache.estimatedSize();
        try {
            var footprint = new Footprint(liveBytes() - before, entries);
            if (entries == 0 || cache.estimatedSize() != entries) {
                throw new IllegalStateException("the cache lost entries during the measurement; use an idle machine");
            }
            return footprint;
        } finally {
            Reference.reachabilityFence(keys);
            cache.invalidateAll();
        }
    }

    String perEntry() {
        return Long.toString(bytes / entries);
    }

    String total() {
        return String.format(
                Locale.ROOT, "%.1f MB for %s entries", bytes / 1024.0 / 1024, Table.number((double) entries));
    }

    /** The serial collector compacts the whole heap only in every fourth run. */
    private static long liveBytes() {
        var memory = ManagementFactory.getMemoryMXBean();
        long least = Long.MAX_VALUE;
        for (int run = 0; run < 4; run++) {
            memory.gc();
            least = Math.min(least, memory.getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
