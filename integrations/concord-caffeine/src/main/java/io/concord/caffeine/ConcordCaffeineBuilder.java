package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.RemovalCause;
import com.github.benmanes.caffeine.cache.RemovalListener;
import com.github.benmanes.caffeine.cache.Scheduler;
import com.github.benmanes.caffeine.cache.Weigher;
import com.github.benmanes.caffeine.cache.stats.ConcurrentStatsCounter;
import com.github.benmanes.caffeine.cache.stats.StatsCounter;
import io.concord.cache.adapter.DirectCache;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds one cache, with the method names and the checks of Caffeine's builder. Without a size or an expiry, the cache has none,
 * whatever a preset and the defaults say. A property that names the cache overrides this builder. For use by one thread.
 *
 * <p>Each method throws an {@link IllegalStateException} if its option is set already or conflicts with another one, and an {@link
 * IllegalArgumentException} for a negative number. Times count in whole milliseconds, and a shorter one counts as 1 ms.
 */
// Justification: the builder narrows its types as Caffeine's builder does, and the cache passes only such keys and
// values.
@SuppressWarnings("unchecked")
public final class ConcordCaffeineBuilder<K, V> {
    private final DirectCache.Source source;
    private final String name;
    private final Set<String> called = new HashSet<>();
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "max-entries", String.valueOf(Integer.MAX_VALUE),
            "max-size", "0",
            "time-to-live", "never",
            "time-to-idle", "never",
            "refresh-after", "never"));
    private @Nullable RemovalCause immediateRemoval;
    private @Nullable Weigher<Object, Object> weigher;
    private @Nullable Expiry<Object, Object> expiry;
    private @Nullable RemovalListener<Object, Object> listener;
    private @Nullable Scheduler scheduler;
    private Executor executor = ForkJoinPool.commonPool();
    private Supplier<? extends StatsCounter> stats = StatsCounter::disabledStatsCounter;

    ConcordCaffeineBuilder(DirectCache.Source source, String name) {
        this.source = source;
        this.name = name;
    }

    /** Has no effect, because the cache grows as needed. */
    public ConcordCaffeineBuilder<K, V> initialCapacity(int capacity) {
        requireArgument(capacity >= 0, "initialCapacity is " + capacity + "; it must not be negative");
        return once("initialCapacity");
    }

    /** Sets a scheduler that frees expired values within a second, also while the application uses no cache. */
    public ConcordCaffeineBuilder<K, V> scheduler(Scheduler scheduler) {
        once("scheduler").scheduler = requireNonNull(scheduler, "scheduler");
        return this;
    }

    /** Sets the executor of refreshes and of the removal listener. The default is the common pool. */
    public ConcordCaffeineBuilder<K, V> executor(Executor executor) {
        once("executor").executor = requireNonNull(executor, "executor");
        return this;
    }

    /** Limits the number of entries in each instance. With 0, the cache keeps nothing. */
    public ConcordCaffeineBuilder<K, V> maximumSize(long entries) {
        return once("maximumSize", "maximumWeight", "weigher")
                .limit("max-entries", Math.min(entries, Integer.MAX_VALUE));
    }

    /** Limits the sum of the {@linkplain #weigher weights} in each instance. With 0, the cache keeps nothing. */
    public ConcordCaffeineBuilder<K, V> maximumWeight(long weight) {
        return once("maximumWeight", "maximumSize").limit("max-size", weight);
    }

    private ConcordCaffeineBuilder<K, V> limit(String setting, long maximum) {
        requireArgument(maximum >= 0, "the maximum is " + maximum + "; it must not be negative");
        if (maximum == 0) {
            immediateRemoval = RemovalCause.SIZE;
        } else {
            settings.put(setting, String.valueOf(maximum));
        }
        return this;
    }

    /** Sets the weight of each entry for {@link #maximumWeight}. An entry with the weight 0 never has to make room. */
    public <K1 extends K, V1 extends V> ConcordCaffeineBuilder<K1, V1> weigher(
            Weigher<? super K1, ? super V1> weigher) {
        once("weigher", "maximumSize").weigher = (Weigher<Object, Object>) requireNonNull(weigher, "weigher");
        return (ConcordCaffeineBuilder<K1, V1>) this;
    }

    /** Lets a value expire this long after its instance has stored it. With 0, the cache keeps nothing. */
    public ConcordCaffeineBuilder<K, V> expireAfterWrite(Duration time) {
        return once("expireAfterWrite", "expireAfter").time("time-to-live", time);
    }

    /** See {@link #expireAfterWrite(Duration)}. */
    public ConcordCaffeineBuilder<K, V> expireAfterWrite(long time, TimeUnit unit) {
        return expireAfterWrite(Duration.ofNanos(unit.toNanos(time)));
    }

    /** Lets a value expire this long after its last use in its instance. With 0, the cache keeps nothing. */
    public ConcordCaffeineBuilder<K, V> expireAfterAccess(Duration time) {
        return once("expireAfterAccess", "expireAfter").time("time-to-idle", time);
    }

    /** See {@link #expireAfterAccess(Duration)}. */
    public ConcordCaffeineBuilder<K, V> expireAfterAccess(long time, TimeUnit unit) {
        return expireAfterAccess(Duration.ofNanos(unit.toNanos(time)));
    }

    /** Lets each instance compute when each of its entries expires. */
    public <K1 extends K, V1 extends V> ConcordCaffeineBuilder<K1, V1> expireAfter(
            Expiry<? super K1, ? super V1> expiry) {
        once("expireAfter", "expireAfterWrite", "expireAfterAccess").expiry =
                (Expiry<Object, Object>) requireNonNull(expiry, "expiry");
        return (ConcordCaffeineBuilder<K1, V1>) this;
    }

    /** Lets the first read of an older value start one reload in its instance. Callers get the present value meanwhile. */
    public ConcordCaffeineBuilder<K, V> refreshAfterWrite(Duration age) {
        requireArgument(!age.isZero(), "refreshAfterWrite is 0; it must be positive");
        return once("refreshAfterWrite").time("refresh-after", age);
    }

    /** See {@link #refreshAfterWrite(Duration)}. */
    public ConcordCaffeineBuilder<K, V> refreshAfterWrite(long age, TimeUnit unit) {
        return refreshAfterWrite(Duration.ofNanos(unit.toNanos(age)));
    }

    private ConcordCaffeineBuilder<K, V> time(String setting, Duration time) {
        requireArgument(!time.isNegative(), "the time is " + time + "; it must not be negative");
        if (time.isZero()) {
            immediateRemoval = RemovalCause.EXPIRED;
        } else if (TimeUnit.NANOSECONDS.convert(time) < Long.MAX_VALUE) {
            settings.put(
                    setting, Duration.ofMillis(Math.max(1, time.toMillis())).toString());
        }
        return this;
    }

    /**
     * Sets the listener for the values that leave this instance, also after a change by another instance. It also gets the loaded values
     * that were not stored. It runs on the {@link #executor}.
     */
    public <K1 extends K, V1 extends V> ConcordCaffeineBuilder<K1, V1> removalListener(
            RemovalListener<? super K1, ? super V1> listener) {
        once("removalListener").listener = (RemovalListener<Object, Object>) requireNonNull(listener, "listener");
        return (ConcordCaffeineBuilder<K1, V1>) this;
    }

    /** Counts the calls of this instance for {@link Cache#stats}. */
    public ConcordCaffeineBuilder<K, V> recordStats() {
        once("recordStats").stats = ConcurrentStatsCounter::new;
        return this;
    }

    /** Like {@link #recordStats()}, with the application's counter. Its exceptions are only logged. */
    public ConcordCaffeineBuilder<K, V> recordStats(Supplier<? extends StatsCounter> counter) {
        requireNonNull(counter, "counter");
        once("recordStats").stats = () -> StatsCounter.guardedStatsCounter(counter.get());
        return this;
    }

    /** Builds a cache without a loader. It does not wait for the cluster. */
    public <K1 extends K, V1 extends @Nullable V> Cache<K1, V1> build() {
        return manual(false);
    }

    /** Builds a cache that loads its missing values. It does not wait for the cluster. */
    public <K1 extends K, V1 extends @Nullable V> LoadingCache<K1, V1> build(CacheLoader<? super K1, V1> loader) {
        return loading(loader, false);
    }

    <K1, V1> ManualCache<K1, V1> manual(boolean isGuava) {
        requireState(!called.contains("refreshAfterWrite"), "refreshAfterWrite needs a loader; pass one to build");
        return new ManualCache<>(source, options(isGuava), null);
    }

    <K1, V1> CacheWithLoader<K1, V1> loading(CacheLoader<? super K1, V1> loader, boolean isGuava) {
        return new CacheWithLoader<>(source, options(isGuava), requireNonNull(loader, "loader"));
    }

    private Options options(boolean isGuava) {
        requireState(
                called.contains("weigher") == called.contains("maximumWeight"),
                "set both weigher and maximumWeight, or neither");
        return new Options(
                name,
                Map.copyOf(settings),
                immediateRemoval,
                weigher,
                expiry,
                listener,
                scheduler,
                executor,
                stats.get(),
                isGuava);
    }

    private ConcordCaffeineBuilder<K, V> once(String option, String... conflicting) {
        for (var other : conflicting) {
            requireState(!called.contains(other), "set " + option + " or " + other + ", not both");
        }
        requireState(called.add(option), option + " is set already");
        return this;
    }

    private void requireState(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalStateException("cache '" + name + "': " + problem);
        }
    }

    void requireArgument(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalArgumentException("cache '" + name + "': " + problem);
        }
    }
}
