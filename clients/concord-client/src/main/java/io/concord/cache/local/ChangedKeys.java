package io.concord.cache.local;

import io.concord.core.operation.Invalidated.Slot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Tells when the keys of one local cache were last invalidated, and which ones are announced. Any thread reads; one at a time writes. */
final class ChangedKeys {
    /** Stands for all keys among the announced fingerprints. */
    static final long ALL = Long.MAX_VALUE;

    private static final int BUCKETS = 2_048;
    private static final int KEYS_PER_BUCKET = 16;

    private final Map<Integer, Bucket> buckets = new ConcurrentHashMap<>();

    /** Counts the open announcements of this instance for each key. */
    private final Map<Long, Integer> own = new ConcurrentHashMap<>();

    private volatile Set<Long> foreign = Set.of();
    private volatile long all;

    /** Rises after each change of this object. */
    private final AtomicLong version = new AtomicLong();

    /**
     * The last invalidation of one key.
     *
     * @param digest of the value, if the invalidation is a put
     * @param stampOfOthers of the newest invalidation that has another digest
     */
    private record Last(int fingerprint, long digest, long stamp, long stampOfOthers) {
        Last then(Last next) {
            return digest == next.digest
                    ? new Last(fingerprint, digest, Math.max(stamp, next.stamp), stampOfOthers)
                    : new Last(fingerprint, next.digest, next.stamp, newest());
        }

        long newest() {
            return Math.max(stamp, stampOfOthers);
        }

        long newestUnlike(long other) {
            return other != Slot.NO_DIGEST && other == digest ? stampOfOthers : newest();
        }
    }

    /**
     * The keys that have changed last, oldest first. Together the buckets know about 20,000 keys.
     *
     * @param forgotten the newest stamp of the keys that had no room. It stands for every key that is not listed
     */
    private record Bucket(List<Last> keys, long forgotten) {
        static final Bucket EMPTY = new Bucket(List.of(), 0);

        Last last(int fingerprint) {
            for (var key : keys) {
                if (key.fingerprint == fingerprint) {
                    return key;
                }
            }
            return new Last(fingerprint, Slot.NO_DIGEST, forgotten, 0);
        }

        Bucket with(Last next) {
            var kept = new ArrayList<>(keys);
            kept.removeIf(key -> key.fingerprint == next.fingerprint);
            long oldest = kept.size() < KEYS_PER_BUCKET ? 0 : kept.remove(0).newest();
            kept.add(last(next.fingerprint).then(next));
            return new Bucket(List.copyOf(kept), Math.max(forgotten, oldest));
        }

        boolean hasNoneAfter(long stamp) {
            return forgotten <= stamp && keys.stream().allMatch(key -> key.newest() <= stamp);
        }
    }

    private Last last(int fingerprint) {
        return buckets.getOrDefault(bucket(fingerprint), Bucket.EMPTY).last(fingerprint);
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
                || last(fingerprint).newestUnlike(digest) > since
                || all > since;
    }

    private static boolean isAnnounced(Set<Long> keys, long fingerprint) {
        return !keys.isEmpty() && (keys.contains(fingerprint) || keys.contains(ALL));
    }

    /** Returns whether the last invalidation of this key was a put with another digest. */
    boolean hasOtherPut(int fingerprint, long digest) {
        long ofLast = last(fingerprint).digest();
        return ofLast != Slot.NO_DIGEST && ofLast != digest;
    }

    void record(int fingerprint, long stamp, long digest) {
        var next = new Last(fingerprint, digest, stamp, 0);
        buckets.compute(bucket(fingerprint), (index, known) -> (known == null ? Bucket.EMPTY : known).with(next));
        version.incrementAndGet();
    }

    void recordAll(long stamp) {
        all = Math.max(all, stamp);
        buckets.values().removeIf(bucket -> bucket.hasNoneAfter(stamp));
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
