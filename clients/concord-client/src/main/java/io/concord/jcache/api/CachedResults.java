package io.concord.jcache.api;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cache as cached methods use it, for adapters of frameworks. It keeps the promise of {@code docs/caches/cache-consistency.md}: a load
 * never undoes a change, and a change that fails removes the old value as soon as possible. Thread-safe.
 *
 * <p>Each {@code get} counts as one hit or one miss. A change acts at once, unless {@link CacheTransaction#write} leaves it
 * to the next batch. The {@link CallContext#transaction transaction} of its call sends it again at its end.
 */
public interface CachedResults {
    /** Returns a view of this cache whose operations use the context of one call. Without it, they use the policy. */
    default CachedResults in(CallContext call) {
        return this;
    }

    /** Returns a view for the puts that the application makes itself. They may be loads, or data that exists only in the cache. */
    default CachedResults forDirectPuts() {
        return this;
    }

    /** Returns whether the cache has {@code evictable=false}. A {@linkplain #forDirectPuts direct put} then ignores its transaction. */
    default boolean keepsEntries() {
        return false;
    }

    /** Returns a new verifier for the hits of this cache. */
    default HitVerifier verifier() {
        throw new UnsupportedOperationException(getClass().getName() + " cannot verify its hits");
    }

    /** Returns empty unless the cache has {@code values=local}. */
    default Optional<LocalState> localState() {
        return Optional.empty();
    }

    /** Returns whether values stay in this instance now, so that a hit or a miss usually needs no request. */
    default boolean isLocal() {
        return false;
    }

    /** Completes when a local cache can answer without a request, or has tried in vain to get there. Never fails. */
    default CompletionStage<?> whenReady() {
        return CompletableFuture.completedFuture(true);
    }

    /** Returns the value, or null for a miss. */
    @Nullable Object get(Object key);

    /**
     * Returns the value. After a miss, one caller runs its loader, on its own thread. With local values, the callers in this instance
     * share that load. With shared values, the callers in all instances share it. If the key object changes during the load, only
     * the load's own caller gets the result.
     */
    Object get(Object key, Supplier<Object> loader);

    /** Completes with the value, or with null for a miss. */
    CompletionStage<@Nullable Object> getAsync(Object key);

    /** Like {@link #get(Object, Supplier)}, but blocks no thread. The loader runs on the executor. */
    CompletionStage<Object> getAsync(Object key, Supplier<CompletionStage<Object>> loader, Executor executor);

    /** Counts a load that the adapter has run after a miss. It began at this {@link System#nanoTime}. */
    default void countLoad(long sinceNanos) {}

    /** Returns the stamp for a load that begins now. Take it after the miss. It is valid for all caches of the manager. */
    long stamp();

    /** Returns the stamp for a put whose call or data is as old as this {@link System#nanoTime}. */
    default long stampAt(long nanos) {
        return stamp();
    }

    /**
     * Completes when the stamp is recent. Shared values learn it only from answers, so an idle instance would take an old change for
     * one that races with its put. Never fails.
     */
    default CompletionStage<?> refreshStamp() {
        return CompletableFuture.completedFuture(true);
    }

    /**
     * Remembers the state of a key for a later write. The supplier returns the key itself while it is unchanged. After a change,
     * it returns a copy with the remembered state, or null if that state cannot be stored.
     */
    default Supplier<@Nullable Object> snapshotKey(Object key) {
        return () -> key;
    }

    /** Like {@link #snapshotKey}, for a value. */
    default Supplier<@Nullable Object> snapshotValue(Object value) {
        return () -> value;
    }

    /**
     * Stores a loaded value, unless its key or a tag has changed since the stamp. A failure is only reported to the policy. With a
     * coherent near cache, the stage may complete first; later reads of the key then wait for the write.
     */
    CompletionStage<?> fill(Object key, Object value, long stamp);

    /** Stores a value that is either loaded or a change. If the key has changed since the stamp, removes the entry instead. */
    CompletionStage<?> fillOrEvict(Object key, Object value, long stamp);

    /** Stores a change. If that fails, removes the old value and then fails. The tags add to those of the policy. */
    CompletionStage<?> put(Object key, Object value, Set<String> tags);

    /** Stores a change unless the key has had another one after the stamp. Otherwise it only evicts the key. */
    default CompletionStage<?> put(Object key, Object value, Set<String> tags, long stamp) {
        return put(key, value, tags);
    }

    /** Completes with the existing value, or with null if this one is now stored. With local values, it is atomic only in this instance. */
    CompletionStage<@Nullable Object> putIfAbsent(Object key, Object value);

    /** Completes with whether there was an entry. */
    CompletionStage<Boolean> evict(Object key);

    /** Removes the entries with the policy's key prefix. Completes with whether there were any. */
    CompletionStage<Boolean> clear();

    /**
     * Notes a change of local values that will follow a commit, so that the death of this instance leaves no old value. The
     * transaction of the call {@linkplain CacheTransaction#announce announces} it.
     *
     * @param key null for all keys
     * @param isCertain if false, the values stay in use unless this instance dies
     */
    default void expectChange(@Nullable Object key, boolean isCertain) {}

    /** Completes when the writes under way have ended, so that {@link ConcordCaches#evictTag} finds their entries. */
    CompletionStage<?> beforeTagEviction();

    /** Lets the current transaction send the eviction of a tag again, with its other changes. */
    default void repeatTagEviction(String tag) {}

    /** Remembers the failed eviction of a tag, and resends it before the next read at the latest. */
    void evictTagLater(String tag);

    /** Completes when the writes under way have ended and the remembered evictions were sent. Await it before closing. */
    CompletionStage<?> flush();
}
