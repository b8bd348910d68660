package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.cache.RemovalCause;
import com.google.common.cache.RemovalListener;
import com.google.common.cache.RemovalNotification;
import com.google.common.cache.Weigher;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Builds one cache with Guava's interfaces and exceptions. Each option has the rules of {@link ConcordCaffeineBuilder}. As in Guava,
 * a reload runs on the calling thread, unless the loader passes it to another one.
 */
// Justification: the builder narrows its types as Guava's builder does.
@SuppressWarnings("unchecked")
public final class GuavaCacheBuilder<K, V> {
    private final ConcordCaffeineBuilder<K, V> builder;

    GuavaCacheBuilder(ConcordCaffeineBuilder<K, V> builder) {
        this.builder = builder.executor(Runnable::run);
    }

    /** Has no effect. */
    public GuavaCacheBuilder<K, V> initialCapacity(int capacity) {
        builder.initialCapacity(capacity);
        return this;
    }

    /** Has no effect. */
    public GuavaCacheBuilder<K, V> concurrencyLevel(int threads) {
        builder.requireArgument(threads > 0, "concurrencyLevel is " + threads + "; it must be positive");
        return this;
    }

    public GuavaCacheBuilder<K, V> maximumSize(long entries) {
        builder.maximumSize(entries);
        return this;
    }

    public GuavaCacheBuilder<K, V> maximumWeight(long weight) {
        builder.maximumWeight(weight);
        return this;
    }

    public <K1 extends K, V1 extends V> GuavaCacheBuilder<K1, V1> weigher(Weigher<? super K1, ? super V1> weigher) {
        builder.<K1, V1>weigher(weigher::weigh);
        return (GuavaCacheBuilder<K1, V1>) this;
    }

    public GuavaCacheBuilder<K, V> expireAfterWrite(Duration time) {
        builder.expireAfterWrite(time);
        return this;
    }

    public GuavaCacheBuilder<K, V> expireAfterWrite(long time, TimeUnit unit) {
        builder.expireAfterWrite(time, unit);
        return this;
    }

    public GuavaCacheBuilder<K, V> expireAfterAccess(Duration time) {
        builder.expireAfterAccess(time);
        return this;
    }

    public GuavaCacheBuilder<K, V> expireAfterAccess(long time, TimeUnit unit) {
        builder.expireAfterAccess(time, unit);
        return this;
    }

    public GuavaCacheBuilder<K, V> refreshAfterWrite(Duration age) {
        builder.refreshAfterWrite(age);
        return this;
    }

    public GuavaCacheBuilder<K, V> refreshAfterWrite(long age, TimeUnit unit) {
        builder.refreshAfterWrite(age, unit);
        return this;
    }

    /** The listener runs on the application's thread that has caused the removal, or else in the common pool. */
    public <K1 extends K, V1 extends V> GuavaCacheBuilder<K1, V1> removalListener(
            RemovalListener<? super K1, ? super V1> listener) {
        var own = (RemovalListener<K1, V1>) requireNonNull(listener, "listener");
        builder.<K1, V1>removalListener((key, value, cause) ->
                own.onRemoval(RemovalNotification.create(key, value, RemovalCause.valueOf(cause.name()))));
        return (GuavaCacheBuilder<K1, V1>) this;
    }

    public GuavaCacheBuilder<K, V> recordStats() {
        builder.recordStats();
        return this;
    }

    public <K1 extends K, V1 extends V> Cache<K1, V1> build() {
        return new GuavaCache<>(builder.manual(true));
    }

    public <K1 extends K, V1 extends V> LoadingCache<K1, V1> build(CacheLoader<? super K1, V1> loader) {
        return new GuavaLoadingCache<>(
                builder.<K1, V1>loading(new GuavaLoader<K1, V1>(requireNonNull(loader, "loader")), true));
    }
}
