package io.concord.jcache.api;

import java.util.Optional;

/**
 * Provides caches with a {@link ValueFormat}. An implementation needs a public constructor without parameters. {@link
 * java.util.ServiceLoader} finds it with the cache manager's class loader. If {@code concord.client.value-format-provider} names
 * a class, the client uses only that one.
 */
public interface ValueFormatProvider {
    /**
     * Returns the format for the values of a cache; empty if this provider has none for it. The client then asks the next
     * provider, and finally uses Concord's own format.
     *
     * @param type the type of values that the cache's configuration declares; {@code Object} if it declares none
     * @param loader the class loader of the cache manager
     */
    <V> Optional<ValueFormat<V>> formatOf(Class<V> type, ClassLoader loader);
}
