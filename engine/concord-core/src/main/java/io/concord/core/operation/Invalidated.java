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

    /** The fingerprint that is invalidated when a cache becomes direct, and when that ends. */
    public static final int MODE_SET = 3;

    public Invalidated {
        slots = List.copyOf(slots);
    }

    public Invalidated(long all, List<Slot> slots) {
        this(all, slots, 0);
    }

    /** The invalidation of all keys and tags with a fingerprint. */
    public record Slot(int fingerprint, long stamp) {}

    public boolean isEmpty() {
        return all == 0 && slots.isEmpty();
    }

    public boolean isClosed() {
        return all == CLOSED;
    }
}
