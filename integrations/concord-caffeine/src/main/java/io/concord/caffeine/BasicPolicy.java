package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Policy;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of a {@link Policy} that every cache must have. The optional parts would show or change only one instance. */
record BasicPolicy<K, V>(
        boolean isRecordingStats, Function<K, @Nullable V> quietRead, Supplier<Map<K, CompletableFuture<V>>> running)
        implements Policy<K, V> {
    @Override
    public @Nullable V getIfPresentQuietly(K key) {
        return quietRead.apply(key);
    }

    @Override
    public CacheEntry<K, V> getEntryIfPresentQuietly(K key) {
        requireNonNull(key, "key");
        throw new UnsupportedOperationException(
                "each instance has its own times for an entry; use getIfPresentQuietly");
    }

    @Override
    public Map<K, CompletableFuture<V>> refreshes() {
        return running.get();
    }

    @Override
    public Optional<Eviction<K, V>> eviction() {
        return Optional.empty();
    }

    @Override
    public Optional<FixedExpiration<K, V>> expireAfterAccess() {
        return Optional.empty();
    }

    @Override
    public Optional<FixedExpiration<K, V>> expireAfterWrite() {
        return Optional.empty();
    }

    @Override
    public Optional<VarExpiration<K, V>> expireVariably() {
        return Optional.empty();
    }

    @Override
    public Optional<FixedRefresh<K, V>> refreshAfterWrite() {
        return Optional.empty();
    }
}
