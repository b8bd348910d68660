package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.stats.StatsCounter;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of {@code asMap()}. It refuses each operation that would be right in one instance only. It equals only itself. */
// Justification: a key of another type is simply absent.
@SuppressWarnings("unchecked")
final class MapView<K, V> implements ConcurrentMap<K, V> {
    private static final String CHANGE = "change the data at its source, and then call put or invalidate";

    private final Cache<K, V> cache;
    private final Supplier<Reads<K, V>> reads;
    private final Supplier<OpenCache> open;
    private final Options options;

    MapView(Cache<K, V> cache, Supplier<Reads<K, V>> reads, Supplier<OpenCache> open, Options options) {
        this.open = open;
        this.cache = cache;
        this.reads = reads;
        this.options = options;
    }

    Map<K, V> snapshot() {
        return reads.get().snapshot();
    }

    private boolean ignores(@Nullable Object key) {
        return key == null && options.isGuava();
    }

    @Override
    public int size() {
        return (int) cache.estimatedSize();
    }

    @Override
    public boolean isEmpty() {
        return size() == 0;
    }

    @Override
    public boolean containsKey(Object key) {
        return !ignores(key) && reads.get().contains((K) key);
    }

    @Override
    public @Nullable V get(Object key) {
        return ignores(key) ? null : reads.get().getIfPresent((K) key, StatsCounter.disabledStatsCounter());
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends V> loader) {
        return cache.get(key, loader);
    }

    @Override
    public @Nullable V put(K key, V value) {
        return reads.get().before(key, () -> cache.put(key, value));
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        cache.putAll(entries);
    }

    @Override
    public @Nullable V remove(Object key) {
        return ignores(key) ? null : reads.get().before((K) key, () -> cache.invalidate((K) key));
    }

    @Override
    public boolean remove(Object key, Object value) {
        throw notAtomic("remove(key, value)", "use invalidate(key)");
    }

    @Override
    public void clear() {
        cache.invalidateAll();
    }

    @Override
    public V putIfAbsent(K key, V value) {
        throw notAtomic("putIfAbsent", "use get(key, loader)");
    }

    @Override
    public boolean replace(K key, V expected, V value) {
        throw notAtomic("replace", CHANGE);
    }

    @Override
    public V replace(K key, V value) {
        throw notAtomic("replace", CHANGE);
    }

    @Override
    public V compute(K key, BiFunction<? super K, ? super V, ? extends V> change) {
        throw notAtomic("compute", CHANGE);
    }

    @Override
    public V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> change) {
        throw notAtomic("computeIfPresent", CHANGE);
    }

    @Override
    public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> change) {
        throw notAtomic("merge", CHANGE);
    }

    private UnsupportedOperationException notAtomic(String operation, String alternative) {
        return new UnsupportedOperationException(
                cache + " refuses " + operation + ", which would be atomic in one instance only; " + alternative
                        + ". Counters and other state need a shared cache of JCache");
    }

    @Override
    public boolean containsValue(Object value) {
        throw notIterable();
    }

    private UnsupportedOperationException notIterable() {
        return new UnsupportedOperationException(
                cache + " refuses iteration, which would miss the keys of other instances. To remove entries, use"
                        + " invalidate or invalidateAll. To look at this instance, use ConcordCaffeine.localSnapshot(cache.asMap())");
    }

    @Override
    public Set<K> keySet() {
        return new Keys();
    }

    @Override
    public Collection<V> values() {
        return new Elements<>();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new Elements<>();
    }

    @Override
    public String toString() {
        return cache.toString();
    }

    private class Elements<T> extends AbstractSet<T> {
        @Override
        public Iterator<T> iterator() {
            throw notIterable();
        }

        @Override
        public int size() {
            return MapView.this.size();
        }

        @Override
        public void clear() {
            cache.invalidateAll();
        }

        /** Clears all instances, because the filter cannot travel to them. */
        @Override
        public boolean removeIf(Predicate<? super T> filter) {
            requireNonNull(filter, "filter");
            open.get()
                    .entries
                    .warnOnce(
                            "is cleared in all instances by each removeIf",
                            "the filter cannot travel to the other instances, so the hit rate can fall. Call invalidate or"
                                    + " invalidateAll with the keys. To clear the cache without this warning, call invalidateAll()");
            clear();
            return true;
        }

        @Override
        public String toString() {
            return cache.toString();
        }
    }

    private final class Keys extends Elements<K> {
        @Override
        public boolean contains(Object key) {
            return containsKey(key);
        }

        @Override
        public boolean remove(Object key) {
            return MapView.this.remove(key) != null;
        }

        /** Another instance may have had one of the keys. */
        @Override
        public boolean removeAll(Collection<?> keys) {
            cache.invalidateAll((Collection<K>) keys);
            return !keys.isEmpty();
        }
    }
}
