package io.concord.cache.adapter;

import org.jspecify.annotations.Nullable;

/** The short way to a local value. Most of a hit's time goes into following references, so this way passes few objects. */
public interface LocalHits {
    /**
     * Returns a valid value and counts the hit, unless the value is due for a {@link Refresh}. After null, the caller must read in the
     * usual way, with the context of its call.
     */
    @Nullable Object find(Object key);
}
