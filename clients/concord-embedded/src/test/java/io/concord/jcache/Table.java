package io.concord.jcache;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheWriter;
import org.jspecify.annotations.Nullable;

/** A database table behind a cache. */
final class Table implements CacheLoader<String, String>, CacheWriter<String, String> {
    final Map<String, String> rows = new ConcurrentHashMap<>();
    final AtomicInteger loads = new AtomicInteger();
    final AtomicInteger writes = new AtomicInteger();

    /** Each action runs once. */
    final Queue<Runnable> afterLoad = new ConcurrentLinkedQueue<>();

    final Queue<Runnable> afterWrite = new ConcurrentLinkedQueue<>();

    MutableConfiguration<String, String> readThrough() {
        return new MutableConfiguration<String, String>().setReadThrough(true).setCacheLoaderFactory(() -> this);
    }

    MutableConfiguration<String, String> writeThrough() {
        return readThrough().setWriteThrough(true).setCacheWriterFactory(() -> this);
    }

    @Override
    public @Nullable String load(String key) {
        return loadAll(List.of(key)).get(key);
    }

    @Override
    public Map<String, String> loadAll(Iterable<? extends String> keys) {
        var found = new HashMap<String, String>();
        keys.forEach(key -> found.put(key, rows.get(key)));
        loads.addAndGet(found.size());
        Optional.ofNullable(afterLoad.poll()).ifPresent(Runnable::run);
        return found;
    }

    @Override
    public void write(Cache.Entry<? extends String, ? extends String> entry) {
        rows.put(entry.getKey(), entry.getValue());
        writes.incrementAndGet();
        Optional.ofNullable(afterWrite.poll()).ifPresent(Runnable::run);
    }

    @Override
    public void writeAll(Collection<Cache.Entry<? extends String, ? extends String>> entries) {
        entries.forEach(this::write);
    }

    @Override
    public void delete(Object key) {
        rows.remove(key);
        writes.incrementAndGet();
    }

    @Override
    public void deleteAll(Collection<?> keys) {
        keys.forEach(this::delete);
    }
}
