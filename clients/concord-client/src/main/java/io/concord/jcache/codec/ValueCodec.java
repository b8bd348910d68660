package io.concord.jcache.codec;

import io.concord.core.model.Value;

/** Converts the values of a cache to values of the store and back. */
public interface ValueCodec<V> {
    /**
     * Returns the value as the store keeps it.
     *
     * @throws javax.cache.CacheException if the value cannot be written; the message says why and what to do
     */
    Value encode(V value);

    /**
     * Returns the value that the store keeps in this form.
     *
     * @throws javax.cache.CacheException if this version of the application cannot read it
     */
    V decode(Value value);
}
