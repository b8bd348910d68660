package io.concord.jcache.local;

import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Invalidated;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.protocol.client.CacheCounts.Count;
import io.concord.jcache.api.NearCacheStatistics;
import io.concord.jcache.management.CacheActivity;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one cache in this instance, with the invalidations and the lease that make them valid. Stamps are those of {@link
 * io.concord.transport.StoreConnection#stamp}, unless they are called raw. Thread-safe; the {@link Subscriber} calls under its lock.
 */
public final class LocalCache implements NearCacheStatistics {
    /** The fingerprint that every change in the cache invalidates, except those of {@link #expectChange}. */
    public static final int ANY_KEY = 0;

    /** The fingerprint that all tagged values share. */
    static final int ANY_TAG = 1;

    private static final int BUCKETS = 2_048;
    private static final int EXPIRIES_PER_TICK_MAX = 4_096;
    private static final int OWN_CHANGES_MAX = 1_024;
    private static final long NO_LEASE = Long.MIN_VALUE;

    final LongAdder hits = new LongAdder();
    final LongAdder staleHits = new LongAdder();
    private final Namespace namespace;
    private final LocalMap values;
    private final boolean refusesOvertaken;

    /** The newest invalidation of the fingerprints in each bucket. A collision only refuses a load that was right. */
    private final AtomicLongArray invalidated = new AtomicLongArray(BUCKETS);

    private final Map<String, KeyVersions> versionsByPrefix = new ConcurrentHashMap<>();

    /** The hash codes of the inexact keys that this instance is changing, by the fingerprints of their names. */
    private final Map<Integer, Integer> ownChanges = new ConcurrentHashMap<>();

    private volatile long allInvalidated;
    private volatile long stamp;
    private volatile long rawSeen;
    private volatile long leaseEndNanos = NO_LEASE;
    private volatile boolean used;
    private long usedNanos;

    LocalCache(Namespace namespace, long entriesMax, Set<SubscriberSafeguard> safeguards) {
        this.namespace = namespace;
        this.values = new LocalMap(entriesMax);
        this.refusesOvertaken = safeguards.contains(SubscriberSafeguard.REFUSE_OVERTAKEN_LOAD);
    }

    Namespace namespace() {
        return namespace;
    }

    /** Call this before the first load with the prefix begins. */
    KeyVersions versions(String prefix) {
        return versionsByPrefix.computeIfAbsent(prefix, KeyVersions::new);
    }

    /** Lets the next invalidation of this name spare the inexact keys that cannot be equal. Otherwise a put would remove the one before. */
    void expectChange(Key name, int hash) {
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
        long end = leaseEndNanos;
        return end != NO_LEASE && nowNanos - end < 0;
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
                        && (isValid(entry) || !refusesOvertaken));
    }

    private boolean isValid(LocalMap.Entry entry) {
        long newest = allInvalidated;
        for (int fingerprint : entry.fingerprints()) {
            newest = Math.max(newest, invalidated.get(bucket(fingerprint)));
        }
        return newest <= entry.stamp();
    }

    boolean isInvalidatedSince(int fingerprint, long since) {
        return Math.max(allInvalidated, invalidated.get(bucket(fingerprint))) > since;
    }

    /** Returns whether a change of this key refuses only the loads that every change refuses. */
    public static boolean causesNoCollision(Key key) {
        return bucket(key.fingerprint()) == ANY_KEY;
    }

    private static int bucket(int fingerprint) {
        return fingerprint & (BUCKETS - 1);
    }

    void drop(int fingerprint) {
        values.invalidate(fingerprint, Long.MAX_VALUE);
    }

    void dropAll() {
        values.invalidateAll(Long.MAX_VALUE);
    }

    /** Returns the raw stamp up to which all invalidations are applied. */
    long seen() {
        return rawSeen;
    }

    /** Call this after all caches have applied an answer, because a load can read their values. */
    void advanceStamp(LongUnaryOperator convert) {
        stamp = Math.max(stamp, convert.applyAsLong(rawSeen));
    }

    /** Returns the stamp for a load that begins now. The connection's stamp can be ahead of the values that the load reads. */
    long stamp() {
        return stamp;
    }

    /**
     * Applies the answer to a request that began at {@link #seen} or before.
     *
     * @param own the part of the answer for this cache
     * @param convert converts a raw stamp
     */
    void apply(BatchOutcome.Changed answer, Invalidated own, LongUnaryOperator convert) {
        if (answer.stamp() <= rawSeen || own.isClosed()) {
            return;
        }
        long all = answer.active() && leaseEndNanos != NO_LEASE ? own.all() : Math.max(own.all(), maxAgeStamp(own));
        if (all > rawSeen) {
            allInvalidated = convert.applyAsLong(all);
            values.invalidateAll(allInvalidated);
        }
        values.limitAge(TimeUnit.MILLISECONDS.toNanos(own.maxAgeMillis()));
        long newest = 0;
        for (var slot : own.slots()) {
            if (slot.stamp() > rawSeen && applySlot(slot, convert)) {
                newest = Math.max(newest, slot.stamp());
            }
        }
        invalidate(ANY_KEY, newest, convert);
        if (all > rawSeen) {
            ownChanges.clear();
        }
        applyTags(answer.tags(), convert);
        rawSeen = answer.stamp();
    }

    /** Returns whether the slot may stand for any inexact key. */
    private boolean applySlot(Invalidated.Slot slot, LongUnaryOperator convert) {
        invalidate(slot.fingerprint(), slot.stamp(), convert);
        var hash = ownChanges.remove(slot.fingerprint());
        if (hash != null) {
            invalidate(hash, slot.stamp(), convert);
        }
        boolean isNotice = false;
        for (var versions : versionsByPrefix.values()) {
            isNotice |= versions.isNotice(slot.fingerprint());
            if (versions.isForeign(slot.fingerprint())) {
                invalidate(versions.fingerprint(), slot.stamp(), convert);
            }
        }
        return hash == null && !isNotice;
    }

    /** A client without a subscription may have missed a maximum age that is lifted by now. So its older values must go. */
    private static long maxAgeStamp(Invalidated own) {
        return own.slots().stream()
                .filter(slot -> slot.fingerprint() == Invalidated.MAX_AGE_SET)
                .mapToLong(Invalidated.Slot::stamp)
                .max()
                .orElse(0);
    }

    /** Applies evictions of tags in all caches. They can be from the answer for another cache, whose loads read this one. */
    void applyTags(Invalidated tags, LongUnaryOperator convert) {
        invalidate(ANY_TAG, tags.all(), convert);
        tags.slots().forEach(slot -> invalidate(slot.fingerprint(), slot.stamp(), convert));
    }

    /** Records before it removes, so that a concurrent {@link #keep} is either refused or undone. */
    private void invalidate(int fingerprint, long rawStamp, LongUnaryOperator convert) {
        if (rawStamp > rawSeen) {
            long at = convert.applyAsLong(rawStamp);
            invalidated.accumulateAndGet(bucket(fingerprint), at, Math::max);
            values.invalidate(fingerprint, at);
        }
    }

    void leaseUntil(long endNanos) {
        leaseEndNanos = endNanos;
    }

    void dropLease() {
        leaseEndNanos = NO_LEASE;
    }

    /** The first answer of the new cluster invalidates the loads that are still under way. */
    void forgetCluster() {
        dropLease();
        rawSeen = 0;
        dropAll();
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
