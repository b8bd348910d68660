package io.concord.cache.operation;

import io.concord.cache.statistics.CacheActivity;
import io.concord.core.model.Namespace;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheLoaderException;
import org.jspecify.annotations.Nullable;

/**
 * The loader of a cache, if it has one (JSR-107 §10.1). An exception of the loader becomes a {@link CacheLoaderException}.
 *
 * @param onMiss whether a read that finds no entry calls the loader; otherwise only {@code loadAll} does
 * @param warnedMinute when the log last named a value that was not stored
 */
public record ReadThrough<K, V>(
        @Nullable CacheLoader<K, V> loader, boolean onMiss, CacheActivity activity, AtomicLong warnedMinute) {
    private static final System.Logger LOG = System.getLogger(ReadThrough.class.getName());

    public ReadThrough(@Nullable CacheLoader<K, V> loader, boolean onMiss, CacheActivity activity) {
        this(loader, onMiss, activity, new AtomicLong(Long.MIN_VALUE));
    }

    /** Logs why a loaded value was not stored, once a minute. */
    void notStored(Namespace cache, Throwable cause) {
        activity.notStored(cause);
        long minute = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
        if (warnedMinute.getAndSet(minute) != minute) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cache '" + cache + "': a loaded value is not cached: " + cause.getMessage());
        }
    }

    public boolean isConfigured() {
        return loader != null;
    }

    /** Returns the loaded value, or null if there is none. */
    public @Nullable V load(K key) {
        if (loader == null) {
            return null;
        }
        long since = System.nanoTime();
        try {
            return loadUntimed(key);
        } finally {
            activity.loaded(since);
        }
    }

    /** Like {@link #load}, for a caller that counts the load itself. */
    public @Nullable V loadUntimed(K key) {
        try {
            return Objects.requireNonNull(loader).load(key);
        } catch (CacheLoaderException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new CacheLoaderException("the loader failed for one key", e);
        }
    }

    /** Returns the loaded values, without the keys that have none. */
    public Map<K, V> loadAll(Set<? extends K> keys) {
        if (loader == null || keys.isEmpty()) {
            return Map.of();
        }
        long since = System.nanoTime();
        try {
            var loaded = new HashMap<>(loader.loadAll(keys));
            loaded.values().removeIf(value -> value == null);
            return loaded;
        } catch (CacheLoaderException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new CacheLoaderException("the loader failed for " + keys.size() + " keys", e);
        } finally {
            activity.loaded(since);
        }
    }
}
