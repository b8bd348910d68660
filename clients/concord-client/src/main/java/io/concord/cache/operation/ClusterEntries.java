package io.concord.cache.operation;

import io.concord.cache.near.LocalCopies;
import io.concord.cache.statistics.CacheActivity;
import io.concord.cache.store.ResultStore;
import io.concord.cache.store.Scope;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Precondition;
import io.concord.core.protocol.client.CacheCounts.Count;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.codec.MethodKeys;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A cache's namespace in the cluster: the names of its keys, its stamps, its counts, and evictions through the Raft log. Local and shared
 * values both build on it. Reads leave the statistics to {@link #count}.
 */
public final class ClusterEntries implements ResultStore {
    private final ConcordCache<?, ?> cache;
    private final Call<Object, Object> background;
    private final CacheWiring<Object, Object> wiring;
    private final String prefix;
    private final MethodKeys<Object> keys;
    private final Stamps stamps;
    private final RowRequests requests;
    private final boolean keepsEntries;

    /** Types that even a new result did not fit, after an unchecked cast. Checking them would make every call a miss. */
    private final Set<Type> unreliable = ConcurrentHashMap.newKeySet();

    public ClusterEntries(
            ConcordCache<?, ?> cache,
            Call<Object, Object> background,
            String prefix,
            Stamps stamps,
            boolean keepsEntries) {
        this.keepsEntries = keepsEntries;
        this.stamps = stamps;
        this.cache = cache;
        this.background = background;
        this.wiring = background.wiring();
        this.prefix = prefix;
        this.keys = wiring.store().keys().ofMethods();
        this.requests = new RowRequests(background);
    }

    public Call<Object, Object> background() {
        return background;
    }

    /** Returns whether a loader or writer must see the calls. */
    @Override
    public boolean hasLoaderOrWriter() {
        return readsThrough() || wiring.writer().isConfigured();
    }

    /** With read-through, only the read itself can tell a hit from a miss. */
    public boolean readsThrough() {
        return wiring.loader().onMiss() && wiring.loader().isConfigured();
    }

    @Override
    public String name() {
        return cache.getName();
    }

    public String prefix() {
        return prefix;
    }

    public Object stored(Object key) {
        return prefix.isEmpty() ? key : List.of(prefix, key);
    }

    /** A loader or writer must see every call, so its cache keeps the rules of JCache for keys. */
    public Key nameOfResult(Object key) {
        requireOpen();
        wiring.arguments().key(stored(key));
        return hasLoaderOrWriter() ? name(key) : keys.encode(stored(key));
    }

    /** Removes an entry for the application. Completes with whether there was one. */
    public CompletionStage<Boolean> remove(Object key, Key name) {
        return new Removals<>(background).removeNamed(stored(key), name);
    }

    public Key name(Object key) {
        return background.name(stored(key));
    }

    /** Returns the names of the entries that other clients may have for a key without a slot. */
    public Set<Key> namesToEvict(Object key) {
        return wiring.writer().isConfigured() ? Set.of() : keys.namesToEvict(stored(key));
    }

    /** Returns the other names under which equal keys are cached. */
    public List<Key> aliases(Object key) {
        var all = wiring.writer().isConfigured() ? Set.<Key>of() : keys.aliases(stored(key));
        return all.isEmpty()
                ? List.of()
                : all.stream().filter(alias -> !alias.equals(name(key))).toList();
    }

    /** Returns the type that values must fit, or null if they are not checked. */
    public @Nullable Type checked(@Nullable Type resultType) {
        return resultType == null || (!unreliable.isEmpty() && unreliable.contains(resultType)) ? null : resultType;
    }

    public void distrust(Type resultType) {
        unreliable.add(resultType);
    }

    public void requireOpen() {
        if (cache.isClosed()) {
            throw new IllegalStateException("cache '" + cache.getName() + "' is closed");
        }
    }

    @Override
    public long stamp() {
        return Math.min(background.stamp(), stamps.now());
    }

    @Override
    public long stampAt(long nanos) {
        return stamps.at(nanos);
    }

    @Override
    public long createdStamp() {
        return wiring.store().opening().createdStamp();
    }

    public Stamps stamps() {
        return stamps;
    }

    public RowRequests requests() {
        return requests;
    }

    @Override
    public CompletionStage<?> afterMiss() {
        return stamps.lags() ? stamps.applyLocally() : CompletableFuture.completedFuture(true);
    }

    @Override
    public CompletionStage<?> whenOpen() {
        return wiring.store().opening().begin().handle((open, failure) -> true);
    }

    @Override
    public Object connection() {
        return wiring.store().connection();
    }

    @Override
    public CompletionStage<Boolean> atomically(Runnable step) {
        return wiring.store().connection().atomically(step);
    }

    @Override
    public boolean allowsDelay() {
        return !wiring.writer().isConfigured();
    }

    @Override
    public boolean mayLoseEntries() {
        return wiring.store().opening().isEvictable();
    }

    @Override
    public boolean keepsEntries() {
        return keepsEntries;
    }

    /** Only with a coherent near cache. A writer must get the value before the caller can change it. */
    @Override
    public boolean fillsInBackground() {
        return wiring.store().near() instanceof LocalCopies copies
                && !copies.isBounded()
                && !wiring.writer().isConfigured();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    /** Uses the JDK's timer: that of the manager drops its tasks when it closes, and callers would wait for ever. */
    @Override
    public Runnable after(long nanos, Runnable task) {
        var due = new CompletableFuture<Boolean>().completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
        due.thenAccept(over -> {
            if (over) {
                task.run();
            }
        });
        return () -> due.complete(false);
    }

    @Override
    public void count(boolean hit, long sinceNanos) {
        if (!readsThrough()) {
            wiring.statistics().get(hit, sinceNanos);
        }
    }

    public CacheActivity activity() {
        return wiring.statistics().activity();
    }

    @Override
    public void notStored(Throwable failure) {
        activity().notStored(failure);
    }

    @Override
    public void skipped() {
        activity().add(Count.UNAVAILABLE, 1);
    }

    @Override
    public void notRead(Throwable failure) {
        activity().notRead(failure);
    }

    @Override
    public CompletionStage<Boolean> clear() {
        requireOpen();
        return new Removals<>(background).removeAll(range()).thenApply(count -> count > 0);
    }

    private KeyRange range() {
        return prefix.isEmpty()
                ? KeyRange.ALL
                : KeyRange.prefix(wiring.store().keys().beginning(List.of(prefix)));
    }

    @Override
    public CompletionStage<?> discard(Scope scope) {
        requireOpen();
        if (scope instanceof Scope.Tagged tagged) {
            return cache.getCacheManager().unwrap(ConcordCaches.class).evictTagAsync(tagged.tag());
        }
        return scope instanceof Scope.One one
                ? background.access().delete(one.name(), Precondition.none(), false)
                : background.access().deleteAll(range(), false);
    }

    /** Evicts more than a key, so that the log gets its name only if it has that already. */
    public CompletionStage<?> discardUnlogged(Scope.One key) {
        if (mayLoseEntries()) {
            return discard(Scope.ALL);
        }
        return background
                .access()
                .deleteAll(CacheKeys.LOCAL_VALUES, false)
                .thenCompose(dropped -> requests.read(key.name()))
                .thenCompose(entry -> !entry.isPresent()
                        ? CompletableFuture.completedFuture(true)
                        : discard(key).thenApply(done -> true));
    }
}
