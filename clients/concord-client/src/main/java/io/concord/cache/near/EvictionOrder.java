package io.concord.cache.near;

import org.jspecify.annotations.Nullable;

/**
 * Chooses the entries to evict, by S3-FIFO. New entries are on trial, and only those that are read again stay. So a scan replaces
 * a tenth of the cache at most. Guarded by the lock of its cache.
 */
public final class EvictionOrder<T extends EvictionOrder.Item> {
    private static final int ROUNDS_MAX = 3;
    private static final int MAIN_PER_TRIAL = 9;

    private Queue trial = new Queue();
    private Queue main = new Queue();
    /** These keys skip the trial when they return. */
    private RemovedKeys removed = new RemovedKeys();

    /** An entry of a cache, compared by identity. */
    public abstract static class Item {
        protected final int fingerprint;
        /** How often the entry is spared from eviction. */
        int rounds;

        private @Nullable Queue queue;
        private Item older = this;
        private Item newer = this;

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

    /** A ring through the items themselves, because hash sets would slow down each put. */
    private static final class Queue {
        private final Item head = new Item(0) {};
        private int size;

        void add(Item item) {
            leave(item);
            item.queue = this;
            item.older = head.older;
            item.newer = head;
            head.older.newer = item;
            head.older = item;
            size++;
        }

        static void leave(Item item) {
            if (item.queue != null) {
                item.queue.size--;
                item.older.newer = item.newer;
                item.newer.older = item.older;
                item.queue = null;
                item.older = item;
                item.newer = item;
            }
        }
    }

    public void add(T item) {
        (removed.remove(item.fingerprint) ? main : trial).add(item);
    }

    public void remove(T item) {
        Queue.leave(item);
        removed.add(item.fingerprint, trial.size + main.size);
    }

    /** Returns the next entry to evict. There must be one. */
    @SuppressWarnings("unchecked") // Only add(T) fills the queues.
    public T victim() {
        // Concurrent hits could otherwise keep the search going.
        for (long spared = 3L * (trial.size + main.size); ; spared--) {
            var queue = trial.size * MAIN_PER_TRIAL > main.size ? trial : main;
            var oldest = queue.head.newer;
            if (oldest.rounds <= 0 || spared == 0) {
                return (T) oldest;
            }
            oldest.rounds--;
            main.add(oldest);
        }
    }

    public void clear() {
        trial = new Queue();
        main = new Queue();
        removed = new RemovedKeys();
    }
}
