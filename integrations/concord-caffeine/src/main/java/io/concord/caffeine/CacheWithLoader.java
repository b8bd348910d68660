package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.concord.cache.adapter.DirectCache;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Caffeine's {@link LoadingCache}. Thread-safe. */
// Justification: Caffeine leaves it to the type of the values whether a loader can return null.
@SuppressWarnings("NullAway")
final class CacheWithLoader<K, V> extends ManualCache<K, V> implements LoadingCache<K, V> {
    private final CacheLoader<? super K, V> loader;
    private final Function<K, @Nullable V> single;
    private final boolean loadsInBulk;

    CacheWithLoader(DirectCache.Source source, Options options, CacheLoader<? super K, V> loader) {
        super(source, options, loader);
        this.loader = loader;
        this.single = key -> Refreshes.unchecked(() -> loader.load(key));
        this.loadsInBulk = Refreshes.unchecked(() -> loader.getClass().getMethod("loadAll", Set.class))
                        .getDeclaringClass()
                != CacheLoader.class;
    }

    @Override
    public V get(K key) {
        return reads().get(key, single);
    }

    @Override
    public Map<K, V> getAll(Iterable<? extends K> keys) {
        var reads = reads();
        return loadsInBulk
                ? reads.getAll(distinct(keys), this::loadAll, single)
                : reads.getEach(distinct(keys), single);
    }

    // Justification: a loader for a supertype of the keys returns the keys that it gets.
    @SuppressWarnings("unchecked")
    private Map<K, V> loadAll(Set<K> keys) {
        return (Map<K, V>) Refreshes.unchecked(() -> loader.loadAll(keys));
    }

    /** Another thread would not see the changes of a transaction, and a cache that follows its database stores no put. */
    @Override
    public CompletableFuture<V> refresh(K key) {
        requireNonNull(key, "key");
        var cache = parts().cache();
        boolean isInTransaction = cache.isInTransaction();
        if (!isInTransaction && !cache.framework.followsDatabase()) {
            return parts().refreshes().refresh(key);
        }
        invalidate(key);
        return CompletableFuture.supplyAsync(() -> get(key), isInTransaction ? Runnable::run : options.executor());
    }

    @Override
    public CompletableFuture<Map<K, V>> refreshAll(Iterable<? extends K> keys) {
        Map<K, CompletableFuture<V>> all = Reads.collect(distinct(keys), this::refresh);
        return CompletableFuture.allOf(all.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(
                        done -> Reads.collect(all.keySet(), key -> all.get(key).join()));
    }
}
