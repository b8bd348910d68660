package io.concord.cache.local.values;

import io.concord.cache.setup.TierSizes;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the heap that several caches use in place of the off-heap and disk tiers in their configuration. The cache that uses most
 * makes room. Thread-safe.
 */
final class TierBudget {
    // Justification: the managers of all files share one heap.
    static final TierBudget OF_HEAP = new TierBudget(TierSizes.budgetBytes());

    private final long bytesMax;
    private final AtomicLong usedBytes = new AtomicLong();

    /** Has only the shares that use bytes, so it keeps no closed cache in memory. */
    private final Set<Share> users = ConcurrentHashMap.newKeySet();

    TierBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** The part of one cache. */
    final class Share {
        private final TierSizes tiers;
        private final Runnable dropOne;
        private volatile long bytes;

        Share(TierSizes tiers, Runnable dropOne) {
            this.tiers = tiers;
            this.dropOne = dropOne;
        }

        /** Call it under the lock of the cache, after each change of its contents. */
        void update(long entries, long weight) {
            long before = bytes;
            long after = tiers.bytesBeyondHeap(entries, weight);
            bytes = after;
            usedBytes.addAndGet(after - before);
            if (after == 0) {
                users.remove(this);
            } else if (before == 0) {
                users.add(this);
            }
        }

        boolean isUsed() {
            return bytes > 0;
        }

        /** Takes the locks of other caches, so the caller must hold none. */
        void makeRoom() {
            while (usedBytes.get() > bytesMax) {
                var largest = users.stream().max(Comparator.comparingLong(share -> share.bytes));
                if (largest.isEmpty()) {
                    return;
                }
                largest.get().dropOne.run();
            }
        }
    }
}
