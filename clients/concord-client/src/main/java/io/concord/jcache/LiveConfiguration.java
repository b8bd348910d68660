package io.concord.jcache;

import javax.cache.configuration.CacheEntryListenerConfiguration;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;
import javax.cache.configuration.MutableConfiguration;

/**
 * The configuration of an open cache: a copy of the one it was created with, plus later changes of statistics, management and
 * listeners. Callers get copies.
 */
final class LiveConfiguration<K, V> {
    private final MutableConfiguration<K, V> current;

    LiveConfiguration(Configuration<K, V> given) {
        current = complete(given);
    }

    private static <K, V> MutableConfiguration<K, V> complete(Configuration<K, V> given) {
        if (given instanceof CompleteConfiguration<K, V> complete) {
            return new MutableConfiguration<>(complete);
        }
        return new MutableConfiguration<K, V>()
                .setTypes(given.getKeyType(), given.getValueType())
                .setStoreByValue(given.isStoreByValue());
    }

    synchronized MutableConfiguration<K, V> copy() {
        return new MutableConfiguration<>(current);
    }

    Class<K> keyType() {
        return current.getKeyType();
    }

    Class<V> valueType() {
        return current.getValueType();
    }

    /** The answer does not change after the creation of the cache. */
    boolean storesByValue() {
        return current.isStoreByValue();
    }

    synchronized void storeByValue(boolean on) {
        current.setStoreByValue(on);
    }

    synchronized void enableStatistics(boolean on) {
        current.setStatisticsEnabled(on);
    }

    synchronized void enableManagement(boolean on) {
        current.setManagementEnabled(on);
    }

    /**
     * Adds the configuration of a listener.
     *
     * @throws IllegalArgumentException if it has been added already
     */
    synchronized void add(CacheEntryListenerConfiguration<K, V> listener) {
        current.addCacheEntryListenerConfiguration(listener);
    }

    synchronized void remove(CacheEntryListenerConfiguration<K, V> listener) {
        current.removeCacheEntryListenerConfiguration(listener);
    }
}
