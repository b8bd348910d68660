package io.concord.cache.local;

import io.concord.cache.statistics.CacheActivity;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Invalidated.Slot;
import io.concord.core.protocol.client.CacheCounts.Count;
import io.concord.jcache.api.NearCacheStatistics;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one cache in this instance, with the invalidations and the lease that make them valid. Stamps are those of {@link
 * io.concord.transport.StoreConnection#stamp}. Thread-safe; the {@link Subscriber} invalidates under its lock.
 */
public final class LocalCache implements NearCacheStatistics {
    /** The fingerprint that every change in the cache invalidates, except those of {@link #noteOwnChange}. */
    public static final int ANY_KEY = 0;

    /** The fingerprint that all tagged values share. */
    static final int ANY_TAG = 1;

    private static final System.Logger LOG = System.getLogger(Subscription.class.getName());
    private static final int EXPIRIES_PER_TICK_MAX = 4_096;
    private static final int OWN_CHANGES_MAX = 1_024;

    final LongAdder hits = new LongAdder();
    final LongAdder staleHits = new LongAdder();
    final ChangedKeys changed = new ChangedKeys();
    final CacheCursor cursor = new CacheCursor();

    /** Null while the cache is not subscribed. */
    volatile @Nullable SubscriberLease lease;

    private final Namespace namespace;
    private final LocalMap values;
    private final boolean refusesOvertaken;

    /** No load with a lower stamp is stored. All caches of a manager share it. */
    private final AtomicLong oldestLoad;

    private final Map<String, KeyVersions> versionsByPrefix = new ConcurrentHashMap<>();

    /** The hash codes of the ambiguous keys that this instance is changing, by the fingerprints of their names. */
    private final Map<Integer, Integer> ownChanges = new ConcurrentHashMap<>();

    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile boolean used;
    private volatile boolean isClosed;
    private long usedNanos;

    LocalCache(Namespace namespace, long entriesMax, AtomicLong oldestLoad, Set<SubscriberSafeguard> safeguards) {
        this.namespace = namespace;
        this.values = new LocalMap(entriesMax);
        this.oldestLoad = oldestLoad;
        this.refusesOvertaken = safeguards.contains(SubscriberSafeguard.REFUSE_OVERTAKEN_LOAD);
    }

    Namespace namespace() {
        return namespace;
    }

    /** Call this before the first load with the prefix begins. */
    KeyVersions versions(String prefix) {
        return versionsByPrefix.computeIfAbsent(prefix, KeyVersions::new);
    }

    /** Lets the next invalidation of this name spare the ambiguous keys that cannot be equal. Otherwise a put would remove the one before. */
    void noteOwnChange(Key name, int hash) {
        if (ownChanges.size() >= OWN_CHANGES_MAX) {
            ownChanges.clear();
        }
        ownChanges.put(name.fingerprint(), hash);
    }

    /** Returns whether all changes that have returned to their writers are applied. Check this before {@link #find}. */
    boolean isLeased(long nowNanos) {
        if (!used) {
            used = true;
        }
        var shared = lease;
        return shared != null && shared.isValid(nowNanos);
    }

    /** Returns the stamp for a load that begins now. The connection's stamp can be ahead of the values that the load reads. */
    long stamp() {
        var shared = lease;
        return shared == null ? cursor.stamp : shared.stamp;
    }

    LocalMap.@Nullable Entry find(Object key, long nowNanos) {
        return values.get(key, nowNanos);
    }

    Stream<LocalMap.Entry> live(long nowNanos) {
        return values.live(nowNanos);
    }

    /** Stores an entry, unless it was invalidated after its stamp. */
    boolean keep(LocalMap.Entry entry, boolean replacing, long nowNanos) {
        return values.put(
                entry,
                nowNanos,
                existing -> (existing == null || (replacing && existing.stamp() <= entry.stamp()))
                        && (!refuses(entry.fingerprints(), entry.stamp(), entry.digest()) || !refusesOvertaken));
    }

    /** Returns whether a load with this stamp may be old. */
    boolean refuses(int[] fingerprints, long stamp, long digest) {
        return isClosed || stamp < oldestLoad.get() || isChangedSince(fingerprints, stamp, digest);
    }

    boolean isChangedSince(int[] fingerprints, long stamp, long digest) {
        for (int fingerprint : fingerprints) {
            if (changed.isChangedSince(fingerprint, stamp, digest)) {
                return true;
            }
        }
        return false;
    }

    void drop(int fingerprint) {
        values.invalidate(fingerprint, Long.MAX_VALUE);
    }

    boolean drop(Object key, Object value) {
        return values.remove(key, value);
    }

    void dropAll() {
        values.invalidateAll(Long.MAX_VALUE);
    }

    /** No invalidation arrives any more, but calls can still be under way. */
    void close() {
        isClosed = true;
        dropAll();
    }

    void invalidate(int fingerprint, long stamp) {
        invalidate(new Slot(fingerprint, stamp));
    }

    /** Records before it removes, so that a concurrent {@link #keep} is either refused or undone. */
    private void invalidate(Slot slot) {
        changed.record(slot.fingerprint(), slot.stamp(), slot.digest());
        values.invalidate(slot.fingerprint(), slot.stamp(), slot.digest());
    }

    void invalidateAll(long stamp) {
        changed.recordAll(stamp);
        values.invalidateAll(stamp);
    }

    /** Applies invalidations whose stamps are converted already. Each name also concerns the keys that may be equal to its key. */
    void invalidate(Invalidated names) {
        if (names.all() != 0) {
            invalidateAll(names.all());
        }
        long ofAnyKey = 0;
        for (var slot : names.slots()) {
            if (invalidateName(slot)) {
                ofAnyKey = Math.max(ofAnyKey, slot.stamp());
            }
        }
        if (ofAnyKey != 0) {
            invalidate(ANY_KEY, ofAnyKey);
        }
        if (names.all() != 0) {
            ownChanges.clear();
        }
    }

    /** Returns whether the name may stand for any ambiguous key. */
    private boolean invalidateName(Slot slot) {
        invalidate(slot);
        int name = slot.fingerprint();
        long stamp = slot.stamp();
        var hash = ownChanges.remove(name);
        if (hash != null) {
            invalidate(hash, stamp);
        }
        boolean isVersion = false;
        for (var versions : versionsByPrefix.values()) {
            isVersion |= versions.isVersion(name);
            if (versions.isForeign(name)) {
                invalidate(versions.fingerprint(), stamp);
            }
        }
        return hash == null && !isVersion;
    }

    /**
     * Returns the fingerprints that an announcement of these names concerns.
     *
     * @param names empty for all keys
     */
    Set<Long> announced(Collection<Integer> names) {
        var keys = new HashSet<>(List.of(names.isEmpty() ? ChangedKeys.ALL : ANY_KEY));
        for (int name : names) {
            keys.add((long) name);
            for (var versions : versionsByPrefix.values()) {
                if (versions.isForeign(name)) {
                    keys.add((long) versions.fingerprint());
                }
            }
        }
        return keys;
    }

    /** Replaces the announcements of other instances. A new one invalidates its keys. */
    void setAnnounced(Set<Long> keys, LongSupplier stamp) {
        var before = changed.foreign();
        changed.setForeign(keys);
        for (long key : keys) {
            if (!before.contains(key)) {
                invalidateAnnounced(key, stamp);
            }
        }
    }

    /** Ends the announcements of an earlier leader. */
    void endAnnounced(LongSupplier stamp) {
        changed.foreign().forEach(key -> invalidateAnnounced(key, stamp));
        changed.setForeign(Set.of());
    }

    private void invalidateAnnounced(long key, LongSupplier stamp) {
        if (key == ChangedKeys.ALL) {
            invalidateAll(stamp.getAsLong());
        } else {
            invalidate((int) key, stamp.getAsLong());
        }
    }

    void warnOnce(String fact, String reason) {
        if (logged.add(fact)) {
            LOG.log(System.Logger.Level.WARNING, "cache '" + namespace + "' " + fact + ": " + reason);
        }
    }

    void limitWeight(long max) {
        values.limitWeight(max);
    }

    long count(int fingerprint, long nowNanos) {
        return values.count(fingerprint, nowNanos);
    }

    void limitAge(long millis) {
        values.limitAge(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Frees expired values. Returns whether the application has used the cache since the last call. */
    boolean tick(long nowNanos) {
        values.removeExpired(nowNanos, EXPIRIES_PER_TICK_MAX);
        boolean wasUsed = used;
        used = false;
        usedNanos = wasUsed ? nowNanos : usedNanos;
        return wasUsed;
    }

    boolean wasUsedLately(long nowNanos) {
        return used || nowNanos - usedNanos < TimeUnit.MINUTES.toNanos(1);
    }

    public void countIn(CacheActivity activity) {
        activity.include(Count.HITS, hits::sum);
        activity.include(Count.EVICTED, values::evictions);
        activity.include(Count.EXPIRED, values::expiries);
    }

    /** Returns how many values were removed to make room. */
    public long evictions() {
        return values.evictions();
    }

    @Override
    public long localHits() {
        return hits.sum();
    }

    @Override
    public long staleHits() {
        return staleHits.sum();
    }

    @Override
    public long localEntries() {
        return values.size();
    }

    @Override
    public long recalls() {
        return 0;
    }
}
