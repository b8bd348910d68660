package io.concord.cache.local.values;

import io.concord.cache.near.EvictionOrder;
import io.concord.core.model.Key;
import io.concord.core.model.Tags;
import io.concord.core.operation.Invalidated.Slot;
import org.jspecify.annotations.Nullable;

/**
 * One cached object with its key and its expiry. A {@link LocalMap} can store it once. A cache can have millions, so the fields that few entries need are in
 * {@link Extras} and {@link Sliding}. Call the public setters before the put.
 */
public sealed class LocalEntry extends EvictionOrder.Item {
    /** About 73 years. Longer times count as none, so differences of times cannot overflow. */
    static final long NEVER_NANOS = Long.MAX_VALUE / 4;

    /** The heap of an entry with its places in the indexes, but without its key and value. */
    public static final int BYTES = 160;

    final Object value;
    final long storedNanos;

    /** The end of the time to live. */
    volatile long endNanos;

    /** Hides the entry even if another thread changed its key during the put, so that the hash map cannot find it. */
    volatile boolean removed;

    /** Whether a put has spared this entry since its digest was last tested. */
    volatile boolean isSpared;

    /** Whether a put has invalidated this entry, which stays readable until that put has stored its value. */
    volatile boolean isLeaving;

    Object key;
    long weight;

    /** The position in the {@link ExpiryQueue}; -1 for none. */
    int position = -1;

    private final int firstFingerprint;
    private final long stamp;
    private final int @Nullable [] allFingerprints;

    /** Null if the value cannot be compared. */
    private @Nullable Digests digests;

    private volatile @Nullable Extras extras;

    /** Tests whether the value of an entry now has a given hash of its content (a <i>digest</i>). */
    public interface Digests {
        boolean matches(LocalEntry entry, long digest);
    }

    private static final class Extras {
        @Nullable Key name;

        Tags tags = Tags.NONE;

        /** The digest of the put that has stored or first spared the entry. A load has none until then. */
        long digest = Slot.NO_DIGEST;

        /** The age below which no further refresh begins; 0 before the first refresh. */
        volatile long refreshAgeNanos;
    }

    /** An entry whose reads move its expiry, within its time to live. */
    static final class Sliding extends LocalEntry {
        /** Keeps the callers of a popular entry from all writing to it. An idle entry can expire this much too early. */
        private static final long PRECISION_NANOS = 100_000;

        /** {@link #NEVER_NANOS} if the application computes the expiry. */
        final long idleNanos;

        volatile long slidingEndNanos;

        /** The expiry when the entry was last sorted. Reads may have postponed it since. */
        long sortedEndNanos;

        private Sliding(LocalEntry plain, long idleNanos, long leftNanos) {
            super(plain.key, plain.value, plain.fingerprints(), plain.stamp, plain.storedNanos, plain.ttlNanos());
            this.idleNanos = idleNanos;
            this.slidingEndNanos = storedNanos + leftNanos;
        }

        void read(long nowNanos) {
            if (idleNanos < NEVER_NANOS && nowNanos + idleNanos - slidingEndNanos > PRECISION_NANOS) {
                slidingEndNanos = nowNanos + idleNanos;
            }
        }
    }

    /**
     * @param fingerprints of the key and the tags; at least one
     * @param ttlNanos {@link Long#MAX_VALUE} for none
     */
    // Justification: a record of these arguments would cost each miss another object.
    public LocalEntry(Object key, Object value, int[] fingerprints, long stamp, long nowNanos, long ttlNanos) {
        super(key.hashCode());
        this.key = key;
        this.value = value;
        this.firstFingerprint = fingerprints[0];
        this.allFingerprints = fingerprints.length == 1 ? null : fingerprints;
        this.stamp = stamp;
        this.storedNanos = nowNanos;
        this.endNanos = nowNanos + bounded(ttlNanos);
    }

    static long bounded(long nanos) {
        return Math.max(0, Math.min(nanos, NEVER_NANOS));
    }

    /** Returns an entry with this time to idle; {@link Long#MAX_VALUE} for none. Call it before the setters. */
    public LocalEntry withTimeToIdle(long nanos) {
        return nanos < NEVER_NANOS ? new Sliding(this, nanos, nanos) : this;
    }

    /** Returns an entry with a remaining time that {@link LocalMap#expireIn} can extend without a lock. Call it before the setters. */
    public LocalEntry withVariableExpiry(long leftNanos) {
        return new Sliding(this, NEVER_NANOS, bounded(leftNanos));
    }

    public LocalEntry weighing(long ownWeight) {
        weight = ownWeight;
        return this;
    }

    /** Keeps the name of a key from which it cannot be computed again. */
    public void named(Key name) {
        extras().name = name;
    }

    /** Lets the put of an equal value spare this entry. */
    public void digested(long digest, Tags tags, Digests test) {
        digests = test;
        if (digest != Slot.NO_DIGEST || !tags.isEmpty()) {
            extras().digest = digest;
            extras().tags = tags;
        }
    }

    /** After the put, this needs the lock of the map. */
    private Extras extras() {
        var known = extras;
        if (known == null) {
            known = new Extras();
            extras = known;
        }
        return known;
    }

    /** Leaves the comparison to the next read, because the writer waits for the invalidation. */
    boolean spare(long ofPut) {
        if (digests == null || ofPut == Slot.NO_DIGEST || (digest() != Slot.NO_DIGEST && digest() != ofPut)) {
            return false;
        }
        extras().digest = ofPut;
        isSpared = true;
        return true;
    }

    boolean matchesDigest() {
        return digests != null && digests.matches(this, digest());
    }

    long digest() {
        var known = extras;
        return known == null ? Slot.NO_DIGEST : known.digest;
    }

    /** Returns the tags that the digest covers. */
    public Tags tags() {
        var known = extras;
        return known == null ? Tags.NONE : known.tags;
    }

    /** Returns null unless the entry was {@link #named}. */
    public @Nullable Key name() {
        var known = extras;
        return known == null ? null : known.name;
    }

    public boolean isDueForRefresh(long afterNanos, long nowNanos) {
        long age = nowNanos - storedNanos;
        return age >= afterNanos && age >= refreshAgeNanos();
    }

    boolean hasBegunRefresh() {
        return refreshAgeNanos() != 0;
    }

    private long refreshAgeNanos() {
        var known = extras;
        return known == null ? 0 : known.refreshAgeNanos;
    }

    void refreshIn(long nanos, long nowNanos) {
        extras().refreshAgeNanos = Math.max(1, nowNanos - storedNanos + bounded(nanos));
    }

    public Object key() {
        return key;
    }

    public Object value() {
        return value;
    }

    /** Returns the hash code that the key had at first. */
    int hash() {
        return fingerprint;
    }

    public long storedNanos() {
        return storedNanos;
    }

    long stamp() {
        return stamp;
    }

    public int[] fingerprints() {
        return allFingerprints == null ? new int[] {firstFingerprint} : allFingerprints;
    }

    int fingerprintCount() {
        return allFingerprints == null ? 1 : allFingerprints.length;
    }

    int fingerprint(int index) {
        return allFingerprints == null ? firstFingerprint : allFingerprints[index];
    }

    public int firstFingerprint() {
        return firstFingerprint;
    }

    public long leftNanos(long nowNanos) {
        long left = endNanos - nowNanos;
        return this instanceof Sliding sliding ? Math.min(left, sliding.slidingEndNanos - nowNanos) : left;
    }

    public boolean isLeaving() {
        return isLeaving;
    }

    public boolean isProlongable() {
        return this instanceof Sliding;
    }

    long ttlNanos() {
        return endNanos - storedNanos;
    }

    boolean isLive(long nowNanos) {
        return !removed && leftNanos(nowNanos) > 0;
    }
}
