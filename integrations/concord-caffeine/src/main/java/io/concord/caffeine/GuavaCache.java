package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheStats;
import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Guava's {@link Cache} as a view of Caffeine's. */
// Justification: a key of another type is simply absent.
@SuppressWarnings("unchecked")
class GuavaCache<K, V> implements Cache<K, V> {
    private final ManualCache<K, V> cache;

    GuavaCache(ManualCache<K, V> cache) {
        this.cache = cache;
    }

    @Override
    public @Nullable V getIfPresent(Object key) {
        return cache.getIfPresent((K) key);
    }

    @Override
    public V get(K key, Callable<? extends V> loader) throws ExecutionException {
        requireNonNull(loader, "loader");
        try {
            return cache.get(key, missing -> GuavaLoader.call(loader));
        } catch (GuavaLoader.CheckedFailure e) {
            throw new ExecutionException(e.getCause());
        }
    }

    @Override
    public ImmutableMap<K, V> getAllPresent(Iterable<?> keys) {
        return ImmutableMap.copyOf(cache.getAllPresent(withoutNull(keys)));
    }

    /** Guava takes null among these keys for an absent key. */
    private List<K> withoutNull(Iterable<?> keys) {
        return StreamSupport.stream(((Iterable<K>) keys).spliterator(), false)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public void put(K key, V value) {
        cache.put(key, value);
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        cache.putAll(entries);
    }

    @Override
    public void invalidate(Object key) {
        cache.invalidate((K) key);
    }

    @Override
    public void invalidateAll(Iterable<?> keys) {
        cache.invalidateAll(withoutNull(keys));
    }

    @Override
    public void invalidateAll() {
        cache.invalidateAll();
    }

    @Override
    public long size() {
        return cache.estimatedSize();
    }

    @Override
    public CacheStats stats() {
        var stats = cache.stats();
        return new CacheStats(
                stats.hitCount(),
                stats.missCount(),
                stats.loadSuccessCount(),
                stats.loadFailureCount(),
                stats.totalLoadTime(),
                stats.evictionCount());
    }

    @Override
    public ConcurrentMap<K, V> asMap() {
        return cache.asMap();
    }

    @Override
    public void cleanUp() {
        cache.cleanUp();
    }

    @Override
    public String toString() {
        return cache.toString();
    }
}
