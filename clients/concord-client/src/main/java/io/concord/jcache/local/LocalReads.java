package io.concord.jcache.local;

import io.concord.cache.NoValue;
import io.concord.cache.internal.DirectMisses;
import io.concord.cache.internal.LocalHits;
import io.concord.cache.statistics.CacheStatistics;
import io.concord.jcache.operation.PlainEntry;
import io.concord.jcache.operation.ReadThrough;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.cache.Cache;
import org.jspecify.annotations.Nullable;

/** Reads local values, and loads the missing ones if the cache reads through. A load sends no message. Thread-safe. */
public final class LocalReads<K, V> {
    private final LocalParts<K, V> cache;
    private final LocalHits hits;
    private final CacheStatistics statistics;
    private final ReadThrough<K, V> loader;

    // A hit reads these, so it saves the way through the cache.
    private final boolean notesEachHit;
    private final StateWarnings warnings;
    private final DirectMisses misses;

    public LocalReads(LocalParts<K, V> cache) {
        this.cache = cache;
        this.hits = Objects.requireNonNull(((LocalHits.Source) cache.results).localHits());
        this.statistics = cache.wiring.statistics();
        this.notesEachHit = cache.putAfterMissIsLoad || !cache.expiry.isStandard();
        this.warnings = cache.warnings;
        this.misses = cache.misses;
        this.loader = cache.wiring.loader();
    }

    public @Nullable V get(K key) {
        var value = hits.find(key);
        return value != null ? hit(key, value) : readOrLoad(key);
    }

    private @Nullable V hit(K key, Object value) {
        statistics.localHit();
        warnings.hit(key);
        if (notesEachHit || misses.mayBeOvertaken(key)) {
            cache.expiry.accessed(key, value);
            misses.hit(key);
        }
        return cache.typed(value);
    }

    private @Nullable V readOrLoad(K key) {
        cache.wiring.arguments().key(key);
        if (cache.readsThrough) {
            return readThrough(key);
        }
        var value = read(key);
        if (value == null) {
            cache.misses.missed(key, cache.results.stamp());
        }
        return value;
    }

    private @Nullable V read(K key) {
        var value = afterPut(key);
        value = value != null ? value : cache.results.get(key);
        if (value == null) {
            statistics.missOfAdapter();
            return null;
        }
        return hit(key, value);
    }

    private @Nullable Object afterPut(K key) {
        if (!cache.hasPuts) {
            return null;
        }
        synchronized (cache.monitorOf(key)) {
            return hits.find(key);
        }
    }

    private @Nullable V readThrough(K key) {
        var load = new Load(key);
        var value = afterPut(key);
        try {
            value = value != null ? value : cache.results.get(key, load);
        } catch (NoValue e) {
            statistics.missOfAdapter();
            return null;
        }
        if (!load.hasRun) {
            return hit(key, value);
        }
        statistics.missOfAdapter();
        cache.expiry.loaded(key, value);
        return cache.typed(value);
    }

    /** Runs on the caller's thread, unless another caller's load brings the value. */
    private final class Load implements Supplier<Object> {
        private final K key;
        private boolean hasRun;

        Load(K key) {
            this.key = key;
        }

        @Override
        public Object get() {
            hasRun = true;
            var value = loader.loadUntimed(key);
            if (value == null) {
                throw new NoValue();
            }
            return value;
        }
    }

    public Map<K, V> getAll(Set<? extends K> keys) {
        var found = new HashMap<K, V>();
        var missing = new LinkedHashSet<K>();
        for (K key : keys) {
            var value = read(key);
            if (value == null) {
                missing.add(key);
            } else {
                found.put(key, value);
            }
        }
        if (cache.readsThrough) {
            found.putAll(cache.load(missing));
        } else if (!missing.isEmpty()) {
            cache.misses.missedAll(missing, cache.results.stamp());
        }
        return found;
    }

    public boolean containsKey(K key) {
        boolean isPresent = cache.peek(key) != null;
        if (isPresent) {
            cache.warnings.contained(key);
            cache.misses.hit(key);
        } else {
            cache.misses.missed(key, cache.results.stamp());
        }
        return isPresent;
    }

    /** Takes the keys now, and each value when the iterator reaches it. */
    public Iterator<Cache.Entry<K, V>> iterator(Consumer<K> remove) {
        cache.warnings.iterated();
        var entries = cache.keys().stream()
                .<Cache.Entry<K, V>>flatMap(
                        key -> Stream.ofNullable(cache.peek(key)).map(value -> new PlainEntry<>(key, value)))
                .iterator();
        return new Iterator<>() {
            private @Nullable K removable;

            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public Cache.Entry<K, V> next() {
                var entry = entries.next();
                cache.countRead(entry.getKey(), true);
                cache.access(entry.getKey(), entry.getValue());
                removable = entry.getKey();
                return entry;
            }

            @Override
            public void remove() {
                if (removable == null) {
                    throw new IllegalStateException("call next() before each remove()");
                }
                remove.accept(removable);
                removable = null;
            }
        };
    }
}
