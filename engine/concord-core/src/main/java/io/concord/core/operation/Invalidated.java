package io.concord.core.operation;

import java.util.List;

/**
 * The invalidations of one cache after some stamp. Each one outdates the values whose load began at a lower stamp.
 *
 * @param all the stamp at which all keys count as invalidated; 0 if there is no new one
 * @param slots by ascending stamp
 * @param maxAgeMillis the present maximum age of the cache; 0 for none
 */
public record Invalidated(long all, List<Slot> slots, long maxAgeMillis) {
    public static final Invalidated NOTHING = new Invalidated(0, List.of());

    /** The value of {@code all} for a namespace that is not open as a cache. The store does not record its changes. */
    public static final long CLOSED = Long.MAX_VALUE;

    /** The fingerprint that each change of the maximum age invalidates. */
    public static final int MAX_AGE_SET = 2;

    /** The fingerprint that is invalidated when a cache becomes relayed, and when that ends. */
    public static final int MODE_SET = 3;

    /** The fingerprint that has the stamp {@code all} if no client has asked for that clear. Older servers never send it. */
    public static final int PRECAUTION = 4;

    public Invalidated {
        slots = List.copyOf(slots);
    }

    public Invalidated(long all, List<Slot> slots) {
        this(all, slots, 0);
    }

    /**
     * The invalidation of all keys and tags with a fingerprint.
     *
     * @param digest of the value that a put stores. An instance keeps its own value if that has the same digest
     */
    public record Slot(int fingerprint, long stamp, long digest) {
        /** Equals the digest of no value. */
        public static final long NO_DIGEST = 0;

        public Slot(int fingerprint, long stamp) {
            this(fingerprint, stamp, NO_DIGEST);
        }

        /** Returns an element of a list that leaves out the missing digests at its end. */
        public static long digestAt(List<Long> digests, int index) {
            return index < digests.size() ? digests.get(index) : NO_DIGEST;
        }

        /** Returns the shortest list for {@link #digestAt}. */
        public static List<Long> trimmed(List<Long> digests) {
            int end = digests.size();
            while (end > 0 && digests.get(end - 1) == NO_DIGEST) {
                end--;
            }
            return digests.subList(0, end);
        }
    }

    public boolean isEmpty() {
        return all == 0 && slots.isEmpty();
    }

    public boolean isClosed() {
        return all == CLOSED;
    }

    /** Returns whether all keys are invalidated only because an eviction may have been lost. */
    public boolean isPrecaution() {
        return all != 0 && slots.contains(new Slot(PRECAUTION, all));
    }
}
