package io.concord.jcache.event;

import io.concord.cache.codec.keys.KeyCodec;
import io.concord.cache.codec.values.ValueCodec;
import io.concord.core.model.Namespace;
import io.concord.transport.SharedWatch;
import java.time.Duration;
import javax.cache.Cache;

/**
 * A cache with listeners, and what is needed to watch it and to decode its changes.
 *
 * @param cache the cache that the events name as their source
 * @param watch the watch of the namespace, which other observers may share
 * @param timeout how long a registration waits for the watch, and a write for the synchronous listeners
 */
public record EventSource<K, V>(
        Cache<K, V> cache,
        Namespace namespace,
        KeyCodec<K> keys,
        ValueCodec<V> values,
        SharedWatch watch,
        Duration timeout) {}
