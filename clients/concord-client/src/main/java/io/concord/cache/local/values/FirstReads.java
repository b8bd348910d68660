package io.concord.cache.local.values;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys that calls have read in a new cache, before it has first fetched its invalidations from the cluster. Only the first read of
 * a key may go without a lease, because a later read could share a load that is stale by then. Thread-safe.
 */
public final class FirstReads {
    private static final int KEYS_MAX = 4_096;

    /** Null once the cache can have loads that are not noted here. */
    private @Nullable Set<Integer> hashes = new HashSet<>();

    /** Notes a read, and returns whether it is certainly the first of its key. */
    public synchronized boolean add(int hash) {
        return hashes != null && hashes.size() < KEYS_MAX && hashes.add(hash);
    }

    public synchronized void end() {
        hashes = null;
    }
}
