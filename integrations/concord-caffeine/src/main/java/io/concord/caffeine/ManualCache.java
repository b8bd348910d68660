package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Policy;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import io.concord.cache.adapter.DirectCache;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Caffeine's {@link Cache}: checks the arguments, and opens the engine when it is needed. Thread-safe. */
// Justification: Caffeine leaves it to the type of the values whether get can return null.
@SuppressWarnings("NullAway")
class ManualCache<K, V> implements Cache<K, V> {
    final Options options;

    private final DirectCache.Source source;
    private final @Nullable CacheLoader<? super K, V> reloader;
    private final MapView<K, V> view;
    private final Object opening = new Object();
    private volatile @Nullable Parts<K, V> parts;

    /** Saves a hit the way through the parts. All its fields are final, so any thread may read it. */
    private @Nullable Reads<K, V> reads;

    record Parts<K, V>(OpenCache cache, Reads<K, V> reads, Writes writes, Refreshes<K, V> refreshes) {}

    ManualCache(DirectCache.Source source, Options options, @Nullable CacheLoader<? super K, V> reloader) {
        this.source = source;
        this.options = options;
        this.reloader = reloader;
        this.view = new MapView<>(this, this::reads, () -> parts().cache(), options);
        if (!(source instanceof OwnConnection)) {
            // A mistake then stops the start of the application, and the meters exist from the beginning.
            open();
        }
    }

    final Parts<K, V> parts() {
        var open = parts;
        return open != null ? open : open();
    }

    final Reads<K, V> reads() {
        var known = reads;
        if (known == null) {
            known = parts().reads();
            reads = known;
        }
        return known;
    }

    private Parts<K, V> open() {
        synchronized (opening) {
            if (parts == null) {
                var cache = new OpenCache(source, options);
                var refreshes = new Refreshes<K, V>(cache, reloader);
                parts = new Parts<>(cache, new Reads<>(cache, refreshes), new Writes(cache), refreshes);
            }
            return parts;
        }
    }

    /** Iterates only once, and refuses null before any key is used. */
    static <K> Set<K> distinct(Iterable<? extends K> keys) {
        var all = new LinkedHashSet<K>();
        keys.forEach(key -> all.add(requireNonNull(key, "key")));
        return all;
    }

    @Override
    public @Nullable V getIfPresent(K key) {
        return reads().getIfPresent(key, options.stats());
    }

    @Override
    public V get(K key, Function<? super K, ? extends V> loader) {
        return reads().get(key, requireNonNull(loader, "loader"));
    }

    @Override
    public Map<K, V> getAllPresent(Iterable<? extends K> keys) {
        return reads().getAllPresent(distinct(keys));
    }

    @Override
    public Map<K, V> getAll(
            Iterable<? extends K> keys,
            Function<? super Set<? extends K>, ? extends Map<? extends K, ? extends V>> loader) {
        return reads().getAll(distinct(keys), requireNonNull(loader, "loader"), key -> null);
    }

    @Override
    public void put(K key, V value) {
        putAll(Map.of(key, value));
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        parts().writes().putAll(entries);
    }

    @Override
    public void invalidate(K key) {
        parts().writes().invalidate(List.of(key));
    }

    @Override
    public void invalidateAll(Iterable<? extends K> keys) {
        parts().writes().invalidate(distinct(keys));
    }

    @Override
    public void invalidateAll() {
        parts().writes().invalidateAll();
    }

    @Override
    public long estimatedSize() {
        return parts == null ? 0 : parts().cache().entries.size();
    }

    @Override
    public CacheStats stats() {
        return options.stats().snapshot();
    }

    @Override
    public ConcurrentMap<K, V> asMap() {
        return view;
    }

    @Override
    public void cleanUp() {
        var cache = parts().cache();
        cache.removals.run(cache.entries::cleanUp);
    }

    @Override
    public Policy<K, V> policy() {
        return new BasicPolicy<>(
                options.recordsStats(),
                key -> reads().peek(key),
                () -> parts().refreshes().running());
    }

    @Override
    public String toString() {
        return "cache '" + options.name() + "'";
    }
}
