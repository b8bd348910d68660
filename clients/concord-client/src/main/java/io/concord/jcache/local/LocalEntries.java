package io.concord.jcache.local;

import io.concord.core.model.Key;
import io.concord.core.model.Tag;
import io.concord.core.model.Tags;
import io.concord.jcache.codec.LocalKeys;
import io.concord.jcache.management.CacheStatistics;
import io.concord.jcache.operation.Caller;
import io.concord.jcache.operation.ResultEntries;
import io.concord.jcache.result.ResultState;
import io.concord.jcache.result.ResultStore;
import io.concord.jcache.result.Scope;
import io.concord.jcache.setup.CacheSetup;
import io.concord.transport.StoreConnection;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The local values of a cache as {@link ResultState} uses them. Evictions are those of the shared cache: the cluster reports them
 * to all instances, also to this one.
 */
public final class LocalEntries implements ResultStore {
    final ResultEntries shared;
    final Subscription subscription;
    final LocalCache cache;
    final AtomicLong changes = new AtomicLong();
    final KeyVersions versions;
    private final StoreConnection connection;
    private final CacheStatistics statistics;
    private final LocalKeys keys;
    private final CacheSetup setup;
    private final boolean servesStale;

    public LocalEntries(ResultEntries shared, Subscription subscription, CacheSetup setup, boolean servesStale) {
        this.shared = shared;
        this.subscription = subscription;
        this.cache = subscription.cache();
        this.versions = cache.versions(shared.prefix());
        this.connection = subscription.connection();
        this.statistics = shared.background().wiring().statistics();
        this.keys = shared.background().wiring().store().keys().ofLocalValues();
        this.setup = setup;
        this.servesStale = servesStale;
    }

    /** Returns false while the cluster is too old, so that the values are shared. */
    public boolean isLocal() {
        return subscription.isSupported();
    }

    public LocalKeys keys() {
        return keys;
    }

    public boolean isLeased() {
        return cache.isLeased(connection.nanoTime());
    }

    /** Completes with whether a call that begins now may use the values. */
    public CompletionStage<Boolean> whenValid() {
        return isLeased() ? CompletableFuture.completedFuture(true) : subscription.validate();
    }

    /**
     * Answers a read without a lock or a future, and counts a hit.
     *
     * @return the value; {@code ifAbsent} for a certain miss; null if the caller must use a slot
     */
    public @Nullable Object readFromMemory(Object key, ResultState state, @Nullable Object ifAbsent) {
        long now = connection.nanoTime();
        if (!cache.isLeased(now)) {
            return null;
        }
        boolean settled = state.isSettled();
        var stored = shared.stored(key);
        var entry = cache.find(stored, now);
        if (entry == null) {
            return settled ? ifAbsent : null;
        }
        // A change can end between the lookup and the test, so the entry must still be there afterwards.
        if (!settled
                && (entry.fingerprints()[0] == LocalCache.ANY_KEY
                        || !state.isSettled(name(entry, stored))
                        || cache.find(stored, now) != entry)) {
            return null;
        }
        cache.hits.increment();
        statistics.localHit();
        return entry.value();
    }

    Key name(LocalMap.Entry entry, Object storedKey) {
        var name = entry.name();
        return name != null ? name : keys.name(storedKey).name();
    }

    public LocalSlot slot(Object key, Caller caller, ResultState state) {
        shared.requireOpen();
        var named = keys.name(shared.stored(Objects.requireNonNull(key, "key")));
        if (named.ambiguity() != null) {
            subscription.warnOnce("drops the values of some keys at each eviction of any key", named.ambiguity());
        }
        versions.noticesOf(named);
        return new LocalSlot(this, state, key, named, caller);
    }

    /** Returns the value in memory, valid or not. */
    public @Nullable Object find(Object storedKey) {
        var entry = cache.find(storedKey, connection.nanoTime());
        return entry == null ? null : entry.value();
    }

    /** Considers the invalidations that are applied. May say yes for an unchanged key. */
    public boolean isInvalidatedSince(int fingerprint, long stamp) {
        return cache.isInvalidatedSince(fingerprint, stamp);
    }

    public boolean isEmpty() {
        return cache.localEntries() == 0;
    }

    /** Like {@link LocalSlot#replace}, for an immutable key with one name. It saves the time and the memory of that name. */
    public boolean replace(Object storedKey, int fingerprint, Object value, long stamp) {
        shared.requireOpen();
        long now = connection.nanoTime();
        return store(entry(storedKey, value, null, new int[] {fingerprint}, stamp, now), true, now);
    }

    /** Returns whether the value is stored. */
    boolean keep(LocalKeys.Named key, Object value, Tags tags, long stamp, boolean replacing) {
        long now = connection.nanoTime();
        var entry = entry(key.key(), value, key.name(), fingerprints(key, tags), stamp, now);
        return key.isUnchanged() && store(entry, replacing, now);
    }

    private LocalMap.Entry entry(
            Object key, Object value, @Nullable Key name, int[] fingerprints, long stamp, long now) {
        long ttl = nanos(setup.timeToLive());
        long idle = nanos(setup.timeToIdle());
        return new LocalMap.Entry(key, value, name, fingerprints, stamp, now, ttl == idle ? Long.MAX_VALUE : ttl, idle);
    }

    private boolean store(LocalMap.Entry entry, boolean replacing, long now) {
        boolean kept = cache.keep(entry, replacing, now);
        if (kept) {
            statistics.localPut();
        }
        return kept;
    }

    private static long nanos(Optional<Duration> time) {
        return time.isEmpty() ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.convert(time.get());
    }

    /** Other clients may evict an inexact key under a name that this one cannot know. {@link LocalSearch} relies on the order. */
    int[] fingerprints(LocalKeys.Named key, Tags tags) {
        int name = key.name().fingerprint();
        if (tags.isEmpty() && key.isExact()) {
            return key.version() == 0 ? new int[] {name} : new int[] {name, versions.fingerprint()};
        }
        var all = IntStream.builder().add(key.isExact() ? name : LocalCache.ANY_KEY);
        if (!tags.isEmpty()) {
            all.add(LocalCache.ANY_TAG);
            tags.forEach(tag -> all.add(tag.fingerprint()));
        }
        if (!key.isExact()) {
            all.add(name).add(key.hash());
        } else if (key.version() != 0) {
            all.add(versions.fingerprint());
        }
        return all.build().distinct().toArray();
    }

    @Override
    public void forget(Scope scope) {
        changes.incrementAndGet();
        if (scope instanceof Scope.One one) {
            cache.drop(one.name().fingerprint());
            forgetEqual(one.local());
        } else if (scope instanceof Scope.Tagged tagged) {
            cache.drop(new Tag(tagged.tag()).fingerprint());
        } else {
            cache.dropAll();
        }
    }

    private void forgetEqual(LocalKeys.@Nullable Named key) {
        if (key == null || key.isExact()) {
            cache.drop(LocalCache.ANY_KEY);
        } else {
            cache.drop(key.isIdentified() ? key.hash() : LocalCache.ANY_KEY);
            cache.drop(versions.fingerprint());
        }
    }

    <T> CompletionStage<T> change(LocalKeys.Named key, Supplier<CompletionStage<T>> write) {
        return change(key, false, stamp -> {}, write);
    }

    /**
     * Starts a write that invalidates the key's name, in one request with the key's notices.
     *
     * @param noticed gets the stamp of each notice
     */
    <T> CompletionStage<T> change(
            LocalKeys.Named key, boolean noticesFirst, Consumer<Long> noticed, Supplier<CompletionStage<T>> write) {
        var notices = versions.noticesOf(key);
        if (notices.isEmpty()) {
            return write.get();
        }
        if (!key.isExact() && key.isIdentified()) {
            cache.expectChange(key.name(), key.hash());
        }
        return connection.together(() -> noticesFirst
                ? send(notices, noticed).thenCombine(write.get(), (sent, result) -> result)
                : write.get().thenCombine(send(notices, noticed), (result, sent) -> result));
    }

    private CompletionStage<?> send(List<Key> notices, Consumer<Long> noticed) {
        return CompletableFuture.allOf(notices.stream()
                .map(notice -> subscription.notice(notice).thenAccept(noticed).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public boolean servesStale() {
        return servesStale && isLocal();
    }

    @Override
    public long stamp() {
        return isLocal() ? Math.min(cache.stamp(), subscription.applied()) : shared.stamp();
    }

    @Override
    public long stampAt(long nanos) {
        return shared.stampAt(nanos);
    }

    @Override
    public long createdStamp() {
        return shared.createdStamp();
    }

    @Override
    public CompletionStage<?> whenOpen() {
        return shared.whenOpen();
    }

    @Override
    public Object connection() {
        return connection;
    }

    @Override
    public CompletionStage<Boolean> atomically(Runnable step) {
        return connection.atomically(step);
    }

    @Override
    public boolean fillsInBackground() {
        return false;
    }

    @Override
    public long nanoTime() {
        return shared.nanoTime();
    }

    @Override
    public Runnable after(long nanos, Runnable task) {
        return shared.after(nanos, task);
    }

    @Override
    public void count(boolean hit, long sinceNanos) {
        shared.count(hit, sinceNanos);
    }

    @Override
    public void notStored(Throwable failure) {
        shared.notStored(failure);
    }

    @Override
    public void notRead(Throwable failure) {
        shared.notRead(failure);
    }

    @Override
    public CompletionStage<Boolean> clear() {
        return shared.clear();
    }

    @Override
    public CompletionStage<?> discard(Scope scope) {
        var key = scope instanceof Scope.One one ? one.local() : null;
        return key == null
                ? shared.discard(scope)
                : change(key, () -> shared.discard(scope).thenApply(done -> true));
    }
}
