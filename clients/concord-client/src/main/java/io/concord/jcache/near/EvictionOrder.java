package io.concord.jcache.near;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Chooses the entries to evict, by S3-FIFO. New entries are on trial, and only those that are read again stay. So a scan replaces
 * a tenth of the cache at most. Guarded by the lock of its cache.
 */
public final class EvictionOrder<T extends EvictionOrder.Item> {
    private static final int ROUNDS_MAX = 3;
    private static final int MAIN_PER_TRIAL = 9;

    private final Set<T> trial = new LinkedHashSet<>();
    private final Set<T> main = new LinkedHashSet<>();
    /** Fingerprints of recently removed keys. They skip the trial when they return. */
    private final Set<Integer> removed = new LinkedHashSet<>();

    /** An entry of a cache, compared by identity. */
    public abstract static class Item {
        final int fingerprint;
        /** How often the entry is spared from eviction. */
        int rounds;

        /** @param fingerprint a hash of the key */
        protected Item(int fingerprint) {
            this.fingerprint = fingerprint;
        }

        /** Counts a hit. It needs no lock; a lost update does no harm. */
        public final void used() {
            if (rounds < ROUNDS_MAX) {
                rounds++;
            }
        }
    }

    public void add(T item) {
        (removed.remove(item.fingerprint) ? main : trial).add(item);
    }

    public void remove(T item) {
        trial.remove(item);
        main.remove(item);
        removed.add(item.fingerprint);
        while (removed.size() > trial.size() + main.size()) {
            removed.remove(removed.iterator().next());
        }
    }

    /** Returns the next entry to evict. There must be one. */
    public T victim() {
        // Concurrent hits could otherwise keep the search going.
        for (long spared = 3L * (trial.size() + main.size()); ; spared--) {
            var queue = trial.size() * MAIN_PER_TRIAL > main.size() ? trial : main;
            var oldest = queue.iterator().next();
            if (oldest.rounds <= 0 || spared == 0) {
                return oldest;
            }
            oldest.rounds--;
            queue.remove(oldest);
            main.add(oldest);
        }
    }

    public void clear() {
        trial.clear();
        main.clear();
        removed.clear();
    }
}
