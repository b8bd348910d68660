package io.concord.jcache;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheWriter;
import org.jspecify.annotations.Nullable;

/** A table of a database, with the loader and the writer of its cache. */
final class PriceTable implements CacheLoader<Integer, String>, CacheWriter<Integer, String> {
    final Map<Integer, String> rows = new ConcurrentHashMap<>();
    final AtomicInteger loads = new AtomicInteger();

    /** Runs after each query or update, before the cache learns its result. */
    volatile Runnable meanwhile = () -> {};

    MutableConfiguration<Integer, String> cached(boolean readsThrough, boolean writesThrough) {
        var configuration = LocalManagers.<Integer, String>byReference()
                .setCacheLoaderFactory(() -> this)
                .setReadThrough(readsThrough);
        return writesThrough ? configuration.setCacheWriterFactory(() -> this).setWriteThrough(true) : configuration;
    }

    void once(Runnable action) {
        meanwhile = () -> {
            meanwhile = () -> {};
            CompletableFuture.runAsync(action).join();
        };
    }

    @Override
    public @Nullable String load(Integer key) {
        loads.incrementAndGet();
        var row = rows.get(key);
        meanwhile.run();
        return row;
    }

    @Override
    public Map<Integer, String> loadAll(Iterable<? extends Integer> keys) {
        var found = new HashMap<Integer, String>();
        keys.forEach(key -> found.computeIfAbsent(key, this::load));
        return found;
    }

    @Override
    public void write(Cache.Entry<? extends Integer, ? extends String> entry) {
        rows.put(entry.getKey(), entry.getValue());
        meanwhile.run();
    }

    @Override
    public void writeAll(Collection<Cache.Entry<? extends Integer, ? extends String>> entries) {
        entries.forEach(this::write);
        entries.clear();
    }

    @Override
    public void delete(Object key) {
        rows.remove(key);
    }

    @Override
    public void deleteAll(Collection<?> keys) {
        keys.forEach(this::delete);
        keys.clear();
    }
}
