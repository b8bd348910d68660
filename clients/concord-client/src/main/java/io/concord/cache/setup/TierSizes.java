package io.concord.cache.setup;

import io.concord.jcache.api.Eviction;

/**
 * The size that another provider's configuration gives to a cache in one JVM. Zero stands for no such limit.
 *
 * @param offHeapBytes the largest tier outside the heap, in memory or on disk. That tier has all entries, and the heap only some
 */
public record TierSizes(long heapEntries, long heapBytes, long offHeapBytes) {
    public static final TierSizes NONE = new TierSizes(0, 0, 0);

    /** A tier on disk can be far larger than the heap that takes its entries now. */
    private static final int HEAP_SHARE_DIVISOR = 10;

    public static TierSizes ofEntries(long entries) {
        return new TierSizes(entries, 0, 0);
    }

    public static TierSizes ofBytes(long bytes, boolean isHeap) {
        return isHeap ? new TierSizes(0, bytes, 0) : new TierSizes(0, 0, bytes);
    }

    /** Returns the sizes of a cache that has the tiers of both. */
    public TierSizes and(TierSizes other) {
        return new TierSizes(
                Math.max(heapEntries, other.heapEntries),
                Math.max(heapBytes, other.heapBytes),
                Math.max(offHeapBytes, other.offHeapBytes));
    }

    /** Returns the limit of shared values. */
    Eviction shared() {
        long bytes = Math.max(heapBytes, offHeapBytes);
        var evictable = Eviction.UNSET.withEvictable(true);
        return bytes > 0 ? evictable.withMaxBytes(bytes) : evictable.withMaxEntries(heapEntries);
    }

    long localEntries(long byDefault) {
        if (heapBytes > 0) {
            return Long.MAX_VALUE;
        }
        return offHeapBytes > 0 ? Math.max(heapEntries, byDefault) : heapEntries;
    }

    /** Returns 0 for no limit. */
    long localBytes() {
        return Math.max(heapBytes, Math.min(offHeapBytes, budgetBytes()));
    }

    /** Returns the heap that the off-heap and disk tiers of all local caches may take together. */
    public static long budgetBytes() {
        return Runtime.getRuntime().maxMemory() / HEAP_SHARE_DIVISOR;
    }

    /** Returns the bytes of a local cache that its heap tier would not hold. Each entry counts with the average size. */
    public long bytesBeyondHeap(long entries, long bytes) {
        if (entries <= heapEntries) {
            return 0;
        }
        return Math.max(0, bytes - Math.max(heapBytes, bytes / entries * heapEntries));
    }
}
