package io.concord.jcache.local;

import io.concord.core.operation.Invalidated.Slot;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Tells when the keys of one local cache were last invalidated, and which ones are announced. Any thread reads; one at a time writes. */
final class ChangedKeys {
    /** Stands for all keys among the announced fingerprints. */
    static final long ALL = Long.MAX_VALUE;

    private static final int BUCKETS = 2_048;
    private static final Put NO_PUT = new Put(Slot.NO_DIGEST, 0, 0);

    /** The newest invalidation of the fingerprints in each bucket. A collision only refuses a load that was right. */
    private final Map<Integer, Long> byBucket = new ConcurrentHashMap<>();

    /** The newest put with a digest in each bucket. */
    private final Map<Integer, Put> puts = new ConcurrentHashMap<>();

    /** Counts the open announcements of this instance for each key. */
    private final Map<Long, Integer> own = new ConcurrentHashMap<>();

    private volatile Set<Long> foreign = Set.of();
    private volatile long all;

    /** Rises after each change of this object. */
    private final AtomicLong version = new AtomicLong();

    /** @param stampOfOthers of the newest put in the bucket that has another digest. A digest includes the key */
    private record Put(long digest, long stamp, long stampOfOthers) {
        Put then(Put next) {
            return digest == next.digest
                    ? new Put(digest, Math.max(stamp, next.stamp), stampOfOthers)
                    : new Put(next.digest, next.stamp, Math.max(stamp, stampOfOthers));
        }

        long newestUnlike(long other) {
            return other == digest ? stampOfOthers : Math.max(stamp, stampOfOthers);
        }
    }

    static int bucket(int fingerprint) {
        return fingerprint & (BUCKETS - 1);
    }

    boolean isChangedSince(int fingerprint, long since) {
        return isChangedSince(fingerprint, since, Slot.NO_DIGEST);
    }

    /**
     * An announced key counts as changed now. Its end is recorded before it is released, so this tests in the other order. Likewise,
     * {@link #recordAll} sets its stamp before it forgets the others.
     *
     * @param digest puts with this digest are no change. Otherwise the loads of a popular key would refuse each other for ever
     */
    boolean isChangedSince(int fingerprint, long since, long digest) {
        return isAnnounced(foreign, fingerprint)
                || isAnnounced(own.keySet(), fingerprint)
                || byBucket.getOrDefault(bucket(fingerprint), 0L) > since
                || (!puts.isEmpty()
                        && puts.getOrDefault(bucket(fingerprint), NO_PUT).newestUnlike(digest) > since)
                || all > since;
    }

    private static boolean isAnnounced(Set<Long> keys, long fingerprint) {
        return !keys.isEmpty() && (keys.contains(fingerprint) || keys.contains(ALL));
    }

    /** Returns whether the last put that may concern this key had another digest. */
    boolean hasOtherPut(int fingerprint, long digest) {
        var put = puts.get(bucket(fingerprint));
        return put != null && put.digest() != digest;
    }

    void record(int fingerprint, long stamp, long digest) {
        if (digest == Slot.NO_DIGEST) {
            byBucket.merge(bucket(fingerprint), stamp, Math::max);
        } else {
            puts.merge(bucket(fingerprint), new Put(digest, stamp, 0), Put::then);
        }
        version.incrementAndGet();
    }

    void recordAll(long stamp) {
        all = Math.max(all, stamp);
        byBucket.values().removeIf(older -> older <= stamp);
        puts.values().removeIf(older -> older.newestUnlike(Slot.NO_DIGEST) <= stamp);
        version.incrementAndGet();
    }

    /** Stays the same while no key changes, and none is announced. */
    long version() {
        return version.get();
    }

    Set<Long> foreign() {
        return foreign;
    }

    /** Replaces the keys that other instances have announced. */
    void setForeign(Set<Long> keys) {
        if (!keys.equals(foreign)) {
            foreign = keys;
            version.incrementAndGet();
        }
    }

    void addOwn(Collection<Long> keys) {
        keys.forEach(key -> own.merge(key, 1, Integer::sum));
        version.incrementAndGet();
    }

    void removeOwn(Collection<Long> keys) {
        keys.forEach(key -> own.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1));
    }
}
