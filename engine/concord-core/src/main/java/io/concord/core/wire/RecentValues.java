package io.concord.core.wire;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Makes entries share equal values, such as their author. Otherwise each entry would keep its own copy, and garbage collections
 * would take longer. Knows only values that were read recently, in a fixed number of slots.
 *
 * @param <T> an immutable type
 */
final class RecentValues<T> {
    private static final int SLOTS = 256;

    private final AtomicReferenceArray<T> slots = new AtomicReferenceArray<>(SLOTS);

    /** Returns an equal value that was read before, or else this one. */
    T shared(T value) {
        int hash = value.hashCode();
        int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
        var known = slots.get(slot);
        if (value.equals(known)) {
            return known;
        }
        slots.set(slot, value);
        return value;
    }
}
