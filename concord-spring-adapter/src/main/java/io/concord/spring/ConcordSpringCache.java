package io.concord.spring;

import io.concord.jcache.api.ConcordCache;
import java.lang.System.Logger.Level;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/**
 * A Spring cache in a Concord cluster, shared by all JVMs that use the cluster. {@code putIfAbsent} is atomic, and {@code clear}
 * is a single operation of the cluster. Safe for concurrent use.
 *
 * <p>If {@code get} or {@code retrieve} have a loader, a JVM runs only one load of a key at a time. If the key is evicted during
 * the load, the loaded value is returned but not stored.
 *
 * <p>A key that cannot be stored, such as an object without {@code equals}, is never cached: reads miss, and puts and evictions
 * do nothing. Only {@code putIfAbsent} throws {@link io.concord.jcache.api.UnsupportedKeyException}.
 *
 * <p>{@code retrieve} never blocks a thread; code that depends on its result runs on the manager's executor. All other methods
 * wait for the cluster, at most {@code concord.client.timeout-millis}, unless {@link CacheSettings#awaitWrites} says otherwise.
 */
public class ConcordSpringCache extends AbstractValueAdaptingCache {
    private static final System.Logger LOG = System.getLogger(ConcordSpringCache.class.getName());

    private final String name;
    private final Reach reach;
    private final Executor continuations;
    private final TagResolver resolver;
    private final SingleLoads loads = new SingleLoads();
    private final LoadingReads reads;
    private final AtomicLong failuresAfterCommit = new AtomicLong();

    ConcordSpringCache(
            ConcordCache<Object, Object> cache,
            CacheSettings settings,
            Outage outage,
            ConcordCacheManagerBuilder given) {
        super(settings.allowNullValues());
        this.name = cache.getName();
        this.resolver = given.tagResolver();
        this.reach = new Reach(
                new StoredEntries(cache, settings, new TaggedWrites()),
                outage,
                new UnsupportedKeys(name, System::nanoTime));
        this.continuations = given.continuations();
        this.reads = new LoadingReads(reach, loads, this, continuations);
    }

    /** Returns the form in which the superclass stores a value, such as a placeholder for null. */
    final Object stored(@Nullable Object value) {
        return toStoreValue(value);
    }

    /** Returns the tags of an entry. */
    final Set<String> tags(Object key, Object stored) {
        return union(getSettings().tags(), resolver.tags(name, key, fromStoreValue(stored)));
    }

    @Override
    public final String getName() {
        return name;
    }

    /** Returns the JCache cache, which offers all features of Concord. */
    @Override
    public final ConcordCache<Object, Object> getNativeCache() {
        return reach.entries().cache();
    }

    public final CacheSettings getSettings() {
        return reach.entries().settings();
    }

    /** Returns how many changes failed after their transaction had committed. Each of them is logged. */
    public final long getFailuresAfterCommit() {
        return failuresAfterCommit.get();
    }

    /** Returns how many operations were skipped because their key cannot be stored. */
    public final long getUnsupportedKeys() {
        return reach.unsupported().count();
    }

    void failedAfterCommit() {
        failuresAfterCommit.incrementAndGet();
    }

    @Override
    protected @Nullable Object lookup(Object key) {
        return reach.get(key);
    }

    /**
     * Returns the value, loading it if necessary. Callers that wait for the same load get the same object.
     *
     * @throws ValueRetrievalException if the loader fails, also for callers that wait for its result
     */
    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
        try {
            return (T) fromStoreValue(reads.get(key, valueLoader));
        } catch (LoadingReads.LoadFailure e) {
            throw new ValueRetrievalException(key, valueLoader, e.getCause());
        }
    }

    /** Completes with a {@code ValueWrapper}, or with null if the key does not exist. */
    @Override
    public CompletableFuture<?> retrieve(Object key) {
        return Stages.detached(reach.getAsync(key).thenApplyAsync(this::toValueWrapper, continuations));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
        return Stages.detached(reads.getAsync(key, valueLoader).thenApply(stored -> (T) fromStoreValue(stored)));
    }

    /**
     * Fails if the value cannot be stored. If it is the exception of a cached method, only logs that, so that the caller gets it.
     */
    @Override
    public void put(Object key, @Nullable Object value) {
        try {
            putTagged(key, value, Set.of());
        } catch (RuntimeException e) {
            if (!(value instanceof Throwable)) {
                throw e;
            }
            LOG.log(Level.WARNING, () -> "cache '" + name + "': an exception was not stored: " + e.getMessage());
        }
    }

    /**
     * Like {@link #put}, but gives the entry these tags in addition to those of the settings and the resolver. Takes place
     * immediately, even within a transaction.
     *
     * @throws IllegalArgumentException if there are more than 8 tags in all, or one of them is not 1 to 128 bytes of UTF-8
     */
    public void putTagged(Object key, @Nullable Object value, Set<String> tags) {
        var stored = toStoreValue(value);
        var all = union(tags(key, stored), tags);
        reach.write(() -> reach.entries().put(key, stored, all));
    }

    /** Fails while the cluster is unavailable, whatever the settings: only the cluster can tell that no other value is stored. */
    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        var stored = toStoreValue(value);
        var tags = tags(key, stored);
        return toValueWrapper(Stages.await(reach.entries().putIfAbsent(key, stored, tags)));
    }

    @Override
    public void evict(Object key) {
        loads.overtake(key);
        reach.write(() -> reach.entries().remove(key));
    }

    @Override
    public boolean evictIfPresent(Object key) {
        loads.overtake(key);
        return reach.certain(() -> reach.entries().remove(key), false);
    }

    /** Removes the entries with this cache's key prefix, or all entries if it has none. */
    @Override
    public void clear() {
        loads.overtakeAll();
        reach.write(() -> reach.entries().removeAll());
    }

    @Override
    public boolean invalidate() {
        loads.overtakeAll();
        return reach.certain(() -> reach.entries().removeAll(), 0L) > 0;
    }

    /**
     * Prepares an eviction by tag. Values of current loads will not be stored, because their tags are unknown until the loads
     * end.
     *
     * @return completes when all tagged writes that have already begun have ended, so that the eviction finds their entries
     */
    final CompletableFuture<Void> overtakeTagged() {
        loads.overtakeAll();
        return reach.entries().tagged().ended();
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        if (others.isEmpty()) {
            return some;
        }
        var all = new LinkedHashSet<>(some);
        all.addAll(others);
        return all;
    }
}
