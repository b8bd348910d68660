package io.concord.cache.adapter;

import io.concord.cache.backend.Retention;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cache as Concord's own adapters for frameworks use it. It adds the operations that the released interface {@link CachedResults} lacks.
 * Thread-safe.
 */
public interface EngineCache extends CachedResults {
    /** The step in which {@code getAsync} starts its loader, or begins to wait for another caller's load. Earlier steps only read. */
    interface AfterMiss extends Runnable {}

    /** The context of a call whose loader can get copies of the arguments, because its caller reuses them. */
    interface ArgumentCopies {
        /** Returns whether the loader has got such copies, and all arguments of its key are still as they were at the call. */
        boolean hasIntactCopies();
    }

    /** Call it once, when an adapter opens its cache. An implementation of the application gets none of the further abilities. */
    static EngineCache of(CachedResults results) {
        return results instanceof EngineCache own ? own : new ForwardingCache(results);
    }

    @Override
    EngineCache in(CallContext call);

    @Override
    EngineCache forDirectPuts();

    /** Returns a view whose reads with a loader never {@linkplain #claimRefresh refresh} a value. */
    EngineCache withoutRefreshes();

    /** Returns a view whose reads with a loader wait at most this long for the loads of other callers, and then load themselves. */
    EngineCache waitingAtMost(Duration limit);

    /** For the engine. An adapter asks one of the following methods. */
    Retention retention();

    @Override
    default boolean keepsEntries() {
        return !evictsInDoubt();
    }

    /** See {@link Retention#evictsInDoubt}. */
    default boolean evictsInDoubt() {
        return retention().evictsInDoubt();
    }

    /** Returns whether the cache has {@code preset=shared}. The application then relies on each put, so a put that is not stored must throw. */
    default boolean hasSharedPreset() {
        return retention().sparesPuts();
    }

    /** See {@link Retention#putsActAtOnce}. */
    default boolean putsActAtOnce(boolean isDirect) {
        return retention().putsActAtOnce(isDirect);
    }

    /** See {@link Retention#putsMayBeLoads}. */
    default boolean putsMayBeLoads() {
        return retention().putsMayBeLoads();
    }

    /** Evicts a key after its adapter has refused a put. With {@code preset=shared}, an earlier put stays. */
    CompletionStage<?> evictRefused(Object key);

    /** Returns whether the cache has local values and {@code put-after-miss=load}. */
    boolean putAfterMissIsLoad();

    /** Returns whether the cache has local values and {@code refresh-after}. */
    boolean refreshes();

    /** Returns null if each hit must go through {@link #get}, as with shared values. */
    @Nullable LocalHits localHits();

    /** Returns null for a cache with shared values. */
    @Nullable LocalEntries localEntries();

    /** Returns the valid value. That counts as a read only if the memory alone cannot tell, as in a transaction or an outage. */
    @Nullable Object peek(Object key);

    /**
     * Returns whether a key no longer equals its {@linkplain #snapshotKey snapshot}, and logs that once. An adapter that runs a load itself
     * asks at the end of that load. The result for a changed key belongs to no key, and must not be stored.
     */
    boolean hasKeyChanged(Object key, Supplier<@Nullable Object> snapshot);

    /** Call it before a load of these keys. Afterwards, the supplier returns those that {@linkplain #hasKeyChanged have changed}. */
    default <K> Supplier<List<K>> watchKeys(Collection<K> keys) {
        var snapshots =
                keys.stream().map(key -> Map.entry(key, snapshotKey(key))).toList();
        return () -> snapshots.stream()
                .filter(each -> hasKeyChanged(each.getKey(), each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Reads several keys, and runs the loader on this thread for the missing ones. Counts neither reads nor loads. */
    <K, V> Map<K, V> getAll(Set<K> keys, Function<Set<K>, Map<K, V>> loader);

    /**
     * For an adapter that runs its loads itself. Call it after a hit that did not come from {@link LocalHits}. Returns null unless this
     * caller must refresh the value.
     */
    @Nullable Refresh claimRefresh(Object key);

    /**
     * Shows the engine the result of a cached method, even if it is never stored. Such results tell whether a local cache has the only
     * copy of its data.
     *
     * @param result in the form in which a put would store it; null if a put would store nothing
     * @param stamp of the miss
     */
    void returned(Object key, @Nullable Object result, long stamp);

    /**
     * Like {@link #evict}, for a shared key under which {@link #putResult} will follow. A plain eviction would hide the changes by others.
     *
     * @param stamp has the age of the method's data, or {@code Put.ANY_TIME}. Once the eviction is sent, it has the stamp of that eviction, or
     *     {@code Put.CHANGED} if the key had another change
     */
    CompletionStage<Boolean> evictForResult(Object key, AtomicLong stamp);

    /**
     * Stores the result of a method that has evicted its key, when the call's transaction has committed. A shared result counts as a
     * load. It is serialized after the commit, which can change an entity's version.
     *
     * @param stamp the result is not stored if the key has another change after it
     */
    CompletionStage<?> putResult(Object key, Object result, long stamp);

    @Override
    default CompletionStage<@Nullable Object> putIfAbsent(Object key, Object value) {
        return putIfAbsent(key, value, Long.MAX_VALUE);
    }

    /** Like {@link #putIfAbsent(Object, Object)}, but drops a local value at once if its key has changed after the stamp. */
    CompletionStage<@Nullable Object> putIfAbsent(Object key, Object value, long stamp);

    /**
     * Lets the transaction of the call evict a key at its end. Until then, the transaction does not use the cached value. Neither the
     * cache's writer nor its statistics see this eviction.
     *
     * @param key null for all keys
     */
    void evictAtEnd(@Nullable Object key);

    /** Like {@link #evictAtEnd}, for a change that may not happen. It removes only copies, and with {@code preset=shared} only loads. */
    default void evictInDoubt(@Nullable Object key) {
        if (evictsInDoubt() || (hasSharedPreset() && !isLocal())) {
            evictAtEnd(key);
        }
    }

    /** Like {@link #whenReady}, but also completes when a read would stop waiting. */
    CompletionStage<?> whenReadyOrLate();

    /** Completes when the cache can announce a change. Asks the cluster unless this instance has a lease for the cache. Fails in an outage. */
    CompletionStage<?> whenReachable();
}
