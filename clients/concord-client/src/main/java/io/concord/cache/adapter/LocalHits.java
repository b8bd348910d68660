package io.concord.cache.adapter;

import org.jspecify.annotations.Nullable;

/** The fast path of a hit. It finds an object in this process's memory without a lock or a request. Most of a hit's time goes into following references, so this way passes few objects. */
public interface LocalHits {
    /**
     * Returns a valid value and counts the hit, unless the value is due for a {@link Refresh}. It considers only the transaction of the
     * thread. After null, the caller must read in the usual way, with the context of its call.
     */
    @Nullable Object find(Object key);
}
