package io.concord.caffeine;

import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.ImmutableMap;
import com.google.common.util.concurrent.UncheckedExecutionException;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** Guava's {@link LoadingCache} as a view of Caffeine's. */
final class GuavaLoadingCache<K, V> extends GuavaCache<K, V> implements LoadingCache<K, V> {
    private final CacheWithLoader<K, V> loading;

    GuavaLoadingCache(CacheWithLoader<K, V> loading) {
        super(loading);
        this.loading = loading;
    }

    @Override
    public V get(K key) throws ExecutionException {
        try {
            return loading.get(key);
        } catch (GuavaLoader.CheckedFailure e) {
            throw new ExecutionException(e.getCause());
        }
    }

    @Override
    public V getUnchecked(K key) {
        try {
            return loading.get(key);
        } catch (GuavaLoader.CheckedFailure e) {
            throw new UncheckedExecutionException(e.getCause());
        }
    }

    @Override
    public ImmutableMap<K, V> getAll(Iterable<? extends K> keys) throws ExecutionException {
        Set<K> wanted = ManualCache.distinct(keys);
        try {
            var found = loading.getAll(wanted);
            if (found.size() < wanted.size()) {
                throw new CacheLoader.InvalidCacheLoadException(this + ": loadAll has left out "
                        + (wanted.size() - found.size()) + " of its keys; it must return a value for each");
            }
            return ImmutableMap.copyOf(found);
        } catch (GuavaLoader.CheckedFailure e) {
            throw new ExecutionException(e.getCause());
        }
    }

    // Justification: Guava's interface has this deprecated method.
    @SuppressWarnings("deprecation")
    @Override
    public V apply(K key) {
        return getUnchecked(key);
    }

    @Override
    public void refresh(K key) {
        loading.refresh(key);
    }
}
