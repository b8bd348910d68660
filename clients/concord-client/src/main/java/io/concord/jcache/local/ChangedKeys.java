package io.concord.jcache.local;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells when the keys of one local cache were last invalidated, and which ones are announced. Any thread reads; one at a time writes. */
final class ChangedKeys {
    /** Stands for all keys among the announced fingerprints. */
    static final long ALL = Long.MAX_VALUE;

    private static final int BUCKETS = 2_048;

    /** The newest invalidation of the fingerprints in each bucket. A collision only refuses a load that was right. */
    private final Map<Integer, Long> byBucket = new ConcurrentHashMap<>();

    /** Counts the open announcements of this instance for each key. */
    private final Map<Long, Integer> own = new ConcurrentHashMap<>();

    private volatile Set<Long> foreign = Set.of();
    private volatile long all;

    static int bucket(int fingerprint) {
        return fingerprint & (BUCKETS - 1);
    }

    /** An announced key counts as changed now. Its end is recorded before it is released, so this tests in the other order. */
    boolean isChangedSince(int fingerprint, long since) {
        return isAnnounced(foreign, fingerprint)
                || isAnnounced(own.keySet(), fingerprint)
                || byBucket.getOrDefault(bucket(fingerprint), 0L) > since
                || all > since;
    }

    private static boolean isAnnounced(Set<Long> keys, long fingerprint) {
        return !keys.isEmpty() && (keys.contains(fingerprint) || keys.contains(ALL));
    }

    void record(int fingerprint, long stamp) {
        byBucket.merge(bucket(fingerprint), stamp, Math::max);
    }

    void recordAll(long stamp) {
        all = Math.max(all, stamp);
        byBucket.values().removeIf(older -> older <= stamp);
    }

    Set<Long> foreign() {
        return foreign;
    }

    /** Replaces the keys that other instances have announced. */
    void setForeign(Set<Long> keys) {
        foreign = keys;
    }

    void addOwn(Collection<Long> keys) {
        keys.forEach(key -> own.merge(key, 1, Integer::sum));
    }

    void removeOwn(Collection<Long> keys) {
        keys.forEach(key -> own.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1));
    }
}
