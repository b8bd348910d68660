package io.concord.caffeine;

import com.google.common.cache.CacheLoader;
import com.google.common.util.concurrent.ExecutionError;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.UncheckedExecutionException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Guava's loader as one of Caffeine. It throws Guava's exceptions, so those of the cache itself reach the caller unchanged. */
record GuavaLoader<K, V>(CacheLoader<? super K, V> loader)
        implements com.github.benmanes.caffeine.cache.CacheLoader<K, V> {
    /** Carries a checked exception of a loader through the cache. */
    static final class CheckedFailure extends RuntimeException {
        private static final long serialVersionUID = 1;

        CheckedFailure(Exception cause) {
            super(cause);
        }
    }

    static <T> T call(Callable<T> load) {
        T result;
        try {
            result = load.call();
        } catch (RuntimeException e) {
            throw new UncheckedExecutionException(e);
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new CheckedFailure(e);
        } catch (Error e) {
            throw new ExecutionError(e);
        }
        if (result == null) {
            throw new CacheLoader.InvalidCacheLoadException(
                    "the loader has returned null; throw an exception or return an Optional");
        }
        return result;
    }

    @Override
    public V load(K key) {
        return call(() -> loader.load(key));
    }

    /** Only a call tells whether the loader has a bulk load, because {@code asyncReloading} overrides the method in any case. */
    // Justification: a loader for a supertype of the keys returns the keys that it gets.
    @SuppressWarnings("unchecked")
    @Override
    public Map<K, V> loadAll(Set<? extends K> keys) {
        Map<K, V> loaded;
        try {
            loaded = (Map<K, V>) call(() -> loader.loadAll(keys));
        } catch (UncheckedExecutionException e) {
            throw e.getCause() instanceof CacheLoader.UnsupportedLoadingOperationException ? new Reads.NoBulkLoad() : e;
        }
        if (loaded.entrySet().stream().anyMatch(entry -> entry.getKey() == null || entry.getValue() == null)) {
            throw new CacheLoader.InvalidCacheLoadException("loadAll has returned null as a key or a value");
        }
        return loaded;
    }

    @Override
    public CompletableFuture<V> asyncReload(K key, V old, Executor executor) {
        return CompletableFuture.supplyAsync(() -> call(() -> loader.reload(key, old)), executor)
                .thenCompose(reload -> CompletableFuture.supplyAsync(
                        () -> call(() -> Futures.getDone(reload)),
                        whenDone -> reload.addListener(whenDone, Runnable::run)));
    }
}
