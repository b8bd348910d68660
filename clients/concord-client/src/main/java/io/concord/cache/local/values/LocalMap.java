package io.concord.cache.local.values;

import io.concord.cache.near.EvictionOrder;
import io.concord.cache.setup.TierSizes;
import io.concord.core.model.Key;
import io.concord.core.operation.Invalidated.Slot;
import io.concord.jcache.api.DropReason;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bounded values of one local cache, by the application's keys. Reads take no lock, and writes share one. Invalidations call no
 * method of a key, so they also remove an entry whose key the application has changed.
 */
public final class LocalMap {
    /** About 73 years. Longer times count as none, so differences of times cannot overflow. */
    private static final long NEVER_NANOS = Long.MAX_VALUE / 4;

    /** Keeps the callers of a popular entry from all writing to it. An idle entry can expire this much too early. */
    private static final long IDLE_PRECISION_NANOS = 100_000;

    private static final int EXPIRIES_PER_PUT_MAX = 64;

    private final long entriesMax;
    private final Map<Object, Entry> byKey = new ConcurrentHashMap<>();
    private final Map<Integer, Set<Entry>> byFingerprint = new HashMap<>();
    private final NavigableSet<Entry> byExpiry = new TreeSet<>((a, b) ->
            a.dueNanos == b.dueNanos ? Long.compare(a.number, b.number) : Long.signum(a.dueNanos - b.dueNanos));
    private final EvictionOrder<Entry> order = new EvictionOrder<>();
    private final long[] drops = new long[DropReason.values().length];
    private long weightMax = Long.MAX_VALUE;
    private long weight;
    private long puts;
    private long size;
    private long newestStamp = Long.MIN_VALUE;
    private long maxAgeNanos = NEVER_NANOS;

    /** Null unless the cache replaces an off-heap or disk tier. */
    private volatile TierBudget.@Nullable Share share;

    /** The fields that most hits read. The JVM puts those of a superclass first, so they share one line of the processor's cache. */
    private abstract static class HitFields extends EvictionOrder.Item {
        final Object value;

        /** The end of the time to live. */
        volatile long endNanos;

        /** Hides the entry even if another thread changed its key during the put, so that the hash map cannot find it. */
        volatile boolean removed;

        /** Whether a put has spared this entry since its digest was last tested. */
        volatile boolean isSpared;

        final boolean canIdle;

        HitFields(int hash, Object value, boolean canIdle) {
            super(hash);
            this.value = value;
            this.canIdle = canIdle;
        }
    }

    /** A value. It can be stored once. */
    public static final class Entry extends HitFields {
        private final int hash;

        private final @Nullable Key name;
        private final int[] fingerprints;
        private final long stamp;
        private final long storedNanos;
        private final long idleNanos;

        private volatile long usedNanos;

        private Object key;
        private long number;
        private long weight;

        /** The digest of the put that has stored or first spared the entry. A load has none until then. */
        private long digest;

        /** Tests whether the value has a digest now; null if the value cannot be compared. */
        private @Nullable LongPredicate matches;

        /** The expiry when the entry was last sorted. Reads may have postponed it since. */
        private long dueNanos;

        /**
         * @param name null if it is computed on demand
         * @param fingerprints of the key and the tags
         * @param ttlNanos {@link Long#MAX_VALUE} for none, as for {@code idleNanos}. The earlier of the two applies
         */
        // Justification: a record of these arguments would cost each miss another object.
        public Entry(
                Object key,
                Object value,
                @Nullable Key name,
                int[] fingerprints,
                long stamp,
                long nowNanos,
                long ttlNanos,
                long idleNanos) {
            super(key.hashCode(), value, idleNanos < NEVER_NANOS);
            this.hash = key.hashCode();
            this.key = key;
            this.name = name;
            this.fingerprints = fingerprints;
            this.stamp = stamp;
            this.storedNanos = nowNanos;
            this.endNanos = nowNanos + Math.min(ttlNanos, NEVER_NANOS);
            this.idleNanos = Math.min(idleNanos, NEVER_NANOS);
            this.usedNanos = nowNanos;
        }

        /** Call it before the put, like {@link #digested}. */
        public Entry weighing(long ownWeight) {
            weight = ownWeight;
            return this;
        }

        public void digested(long ownDigest, LongPredicate hasDigest) {
            digest = ownDigest;
            matches = hasDigest;
        }

        /** Leaves the comparison to the next read, because the writer waits for the invalidation. */
        private boolean spare(long ofPut) {
            if (matches == null || ofPut == Slot.NO_DIGEST || (digest != Slot.NO_DIGEST && digest != ofPut)) {
                return false;
            }
            digest = ofPut;
            isSpared = true;
            return true;
        }

        long digest() {
            return digest;
        }

        public Object key() {
            return key;
        }

        public Object value() {
            return value;
        }

        public @Nullable Key name() {
            return name;
        }

        public long storedNanos() {
            return storedNanos;
        }

        long stamp() {
            return stamp;
        }

        public int[] fingerprints() {
            return fingerprints;
        }

        public long leftNanos(long nowNanos) {
            long left = endNanos - nowNanos;
            return canIdle ? Math.min(left, usedNanos - nowNanos + idleNanos) : left;
        }

        private long ttlNanos() {
            return endNanos - storedNanos;
        }

        private boolean isLive(long nowNanos) {
            return !removed && leftNanos(nowNanos) > 0;
        }

        private boolean expires() {
            return canIdle || ttlNanos() < NEVER_NANOS;
        }
    }

    /** Finds the key of an entry by its identity and its original hash code. */
    private record SameKey(Entry entry) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other == entry.key;
        }

        @Override
        public int hashCode() {
            return entry.hash;
        }
    }

    LocalMap(long entriesMax) {
        this.entriesMax = entriesMax;
    }

    /** Call it before the first put. */
    synchronized void limitWeight(long max) {
        weightMax = max;
    }

    /** Counts the values beyond the heap tier against the budget of all caches. Call it before the first put. */
    public void limitTiers(TierSizes tiers) {
        limitTiers(tiers, TierBudget.OF_HEAP);
    }

    void limitTiers(TierSizes tiers, TierBudget budget) {
        if (tiers.offHeapBytes() > 0) {
            share = budget.new Share(tiers, this::dropForBudget);
        }
    }

    private synchronized void dropForBudget() {
        if (share != null && share.isUsed()) {
            drop(order.victim(), DropReason.SIZE);
        }
    }

    private void resize(long entries, long addedWeight) {
        size += entries;
        weight += addedWeight;
        if (share != null) {
            share.update(size, weight);
        }
    }

    /** Returns the entry, and counts that as a use. Returns null if it is absent or has expired. */
    @Nullable Entry get(Object key, long nowNanos) {
        var entry = peek(key, nowNanos);
        if (entry == null) {
            return null;
        }
        entry.used();
        if (entry.canIdle && nowNanos - entry.usedNanos > IDLE_PRECISION_NANOS) {
            entry.usedNanos = nowNanos;
        }
        return entry;
    }

    /** Like {@link #get}, but counts no use. */
    public @Nullable Entry peek(Object key, long nowNanos) {
        var entry = byKey.get(key);
        return entry == null || !entry.isLive(nowNanos) || (entry.isSpared && !confirm(entry)) ? null : entry;
    }

    private boolean confirm(Entry spared) {
        if (spared.matches != null && spared.matches.test(spared.digest)) {
            spared.isSpared = false;
            return true;
        }
        synchronized (this) {
            if (byKey.get(new SameKey(spared)) == spared) {
                drop(spared, DropReason.EVICTED);
            }
        }
        return false;
    }

    /**
     * Stores an entry, and removes others if the map is full. Returns whether it was stored.
     *
     * @param allowed receives the unexpired entry of the key, if any. No invalidation runs between this test and the put
     */
    boolean put(Entry entry, long nowNanos, Predicate<@Nullable Entry> allowed) {
        if (share != null) {
            // Afterwards, the new entry could be the victim. So the newest entries may exceed the budget.
            share.makeRoom();
        }
        return store(entry, nowNanos, allowed);
    }

    private synchronized boolean store(Entry entry, long nowNanos, Predicate<@Nullable Entry> allowed) {
        removeExpired(nowNanos, EXPIRIES_PER_PUT_MAX);
        var old = byKey.get(entry.key);
        if (entriesMax <= 0
                || entry.weight > weightMax
                || entry.key.hashCode() != entry.hash
                || !allowed.test(old != null && old.isLive(nowNanos) ? old : null)) {
            return false;
        }
        entry.endNanos = entry.storedNanos + Math.min(entry.ttlNanos(), maxAgeNanos);
        var replaced = byKey.put(entry.key, entry);
        if (replaced != null) {
            // The hash map keeps the first of two equal keys.
            entry.key = replaced.key;
            if (!replaced.removed) {
                unlink(replaced);
                countDrops(DropReason.EXPIRED, replaced.isLive(nowNanos) ? 0 : 1);
            }
        }
        while (size >= entriesMax || weight > weightMax - entry.weight) {
            drop(order.victim(), DropReason.SIZE);
        }
        link(entry, nowNanos);
        return true;
    }

    /** Returns whether the key had an entry with this very value. */
    synchronized boolean remove(Object key, @Nullable Object value, DropReason reason) {
        var entry = byKey.get(key);
        return entry != null && entry.value == value && drop(entry, reason);
    }

    /** Removes the entries that have this fingerprint and a lower stamp. */
    void invalidate(int fingerprint, long stamp, DropReason reason) {
        invalidate(fingerprint, stamp, Slot.NO_DIGEST, reason);
    }

    /** Like {@link #invalidate(int, long, DropReason)}, but spares the entries whose values have this digest. */
    synchronized void invalidate(int fingerprint, long stamp, long digest, DropReason reason) {
        dropOlder(byFingerprint.getOrDefault(fingerprint, Set.of()), stamp, digest, reason);
    }

    synchronized long count(int fingerprint, long nowNanos) {
        return byFingerprint.getOrDefault(fingerprint, Set.of()).stream()
                .filter(entry -> entry.isLive(nowNanos))
                .count();
    }

    /** Removes the entries that have a lower stamp. */
    synchronized void invalidateAll(long stamp, DropReason reason) {
        if (newestStamp >= stamp) {
            dropOlder(byKey.values(), stamp, Slot.NO_DIGEST, reason);
            return;
        }
        countDrops(reason, size);
        // A writer waits for this, and single removals from a large cache would take too long.
        clear();
    }

    /** Removes all entries, and counts no drops. */
    synchronized void clear() {
        byKey.clear();
        byFingerprint.clear();
        byExpiry.clear();
        order.clear();
        resize(-size, -weight);
        newestStamp = Long.MIN_VALUE;
    }

    /** Shortens the time to live of present and future entries. 0 lifts the limit for future ones. */
    synchronized void limitAge(long nanos) {
        long before = maxAgeNanos;
        maxAgeNanos = nanos == 0 ? NEVER_NANOS : nanos;
        if (maxAgeNanos < before) {
            for (var entry : byKey.values()) {
                if (!entry.removed && maxAgeNanos < entry.ttlNanos()) {
                    byExpiry.remove(entry);
                    entry.endNanos = entry.storedNanos + maxAgeNanos;
                    schedule(entry, entry.storedNanos);
                }
            }
        }
    }

    /** Sets the remaining time to live of the entry that has this object. A later use still restarts its time to idle. */
    public synchronized void expireIn(Object key, Object value, long leftNanos, long nowNanos) {
        var entry = byKey.get(key);
        if (entry == null || !entry.isLive(nowNanos) || entry.value != value) {
            return;
        }
        byExpiry.remove(entry);
        if (entry.canIdle) {
            entry.usedNanos = nowNanos + Math.min(leftNanos, entry.idleNanos) - entry.idleNanos;
        } else {
            entry.endNanos = nowNanos + Math.min(leftNanos, entry.storedNanos - nowNanos + maxAgeNanos);
        }
        if (entry.expires()) {
            schedule(entry, nowNanos);
        }
    }

    /** Frees expired values. Looks at no more than {@code limit} entries, because writes wait meanwhile. */
    synchronized void removeExpired(long nowNanos, int limit) {
        for (int i = 0; i < limit && !byExpiry.isEmpty() && byExpiry.first().dueNanos - nowNanos <= 0; i++) {
            var entry = byExpiry.first();
            if (entry.isLive(nowNanos)) {
                byExpiry.remove(entry);
                schedule(entry, nowNanos);
            } else {
                drop(entry, DropReason.EXPIRED);
            }
        }
    }

    /** Counts no use. */
    Stream<Entry> live(long nowNanos) {
        return byKey.values().stream().filter(entry -> entry.isLive(nowNanos) && (!entry.isSpared || confirm(entry)));
    }

    /** Includes expired entries that have not been freed yet. */
    synchronized long size() {
        return size;
    }

    // Justification: an array counts without an allocation, and the positions are never stored.
    @SuppressWarnings("EnumOrdinal")
    synchronized long drops(DropReason reason) {
        return drops[reason.ordinal()];
    }

    @SuppressWarnings("EnumOrdinal") // Like the method above.
    private void countDrops(DropReason reason, long number) {
        drops[reason.ordinal()] += number;
    }

    private void dropOlder(Collection<Entry> entries, long stamp, long spared, DropReason reason) {
        for (var entry : List.copyOf(entries)) {
            if (entry.stamp < stamp && !entry.spare(spared)) {
                drop(entry, reason);
            }
        }
    }

    private boolean drop(Entry entry, DropReason reason) {
        if (entry.removed) {
            return false;
        }
        entry.removed = true;
        byKey.remove(new SameKey(entry), entry);
        unlink(entry);
        countDrops(reason, 1);
        return true;
    }

    private void link(Entry entry, long nowNanos) {
        entry.number = ++puts;
        resize(1, entry.weight);
        newestStamp = Math.max(newestStamp, entry.stamp);
        order.add(entry);
        for (int fingerprint : entry.fingerprints) {
            // Most fingerprints have one entry, and an immutable set of one is much smaller.
            byFingerprint.merge(fingerprint, Set.of(entry), (known, added) -> {
                var all = known.size() == 1 ? new LinkedHashSet<>(known) : known;
                all.addAll(added);
                return all;
            });
        }
        if (entry.expires()) {
            schedule(entry, nowNanos);
        }
    }

    private void schedule(Entry entry, long nowNanos) {
        entry.dueNanos = nowNanos + entry.leftNanos(nowNanos);
        byExpiry.add(entry);
    }

    private void unlink(Entry entry) {
        resize(-1, -entry.weight);
        order.remove(entry);
        for (int fingerprint : entry.fingerprints) {
            var all = byFingerprint.getOrDefault(fingerprint, Set.of());
            if (all.size() > 1) {
                all.remove(entry);
            } else if (all.contains(entry)) {
                byFingerprint.remove(fingerprint);
            }
        }
        if (entry.expires()) {
            byExpiry.remove(entry);
        }
    }
}
