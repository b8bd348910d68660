package io.concord.cache.near;

import java.util.SplittableRandom;

/**
 * Remembers 16 bits about each recent key for {@link EvictionOrder}, in 12 bytes for each entry of a cache. It forgets keys at random,
 * so it still knows some keys of a loop that is longer than the history. About one lookup in 16,000 finds the bits of another key.
 */
final class KeyHistory {
    static final int UNKNOWN = -1;

    private static final int SLOTS_PER_ENTRY = 3;
    private static final int SLOTS_PER_BUCKET = 4;
    private static final int ENTRIES_MAX = 1 << 24;
    private static final int STAMP_MASK = 0xFFFF;
    private static final int EMPTY = 0;

    private final int entries;
    /** A slot has the tag of a key in its high half, and the stamp in its low half. */
    private final int[] slots;

    private final SplittableRandom random = new SplittableRandom(1);

    KeyHistory(int entries) {
        this.entries = entries;
        this.slots = new int[Math.min(entries, ENTRIES_MAX) * SLOTS_PER_ENTRY + 2 * SLOTS_PER_BUCKET];
    }

    /** Returns whether the cache is still about as large as at the start. With a limit in bytes, its number of entries varies. */
    boolean suits(int entriesNow) {
        return entriesNow / 2 <= entries && entries / 2 <= entriesNow;
    }

    void put(int fingerprint, int stamp) {
        long hash = spread(fingerprint);
        int slot = find(hash, tag(hash));
        if (slot == UNKNOWN) {
            slot = find(hash, EMPTY);
        }
        if (slot == UNKNOWN) {
            slot = bucket(hash) + random.nextInt(SLOTS_PER_BUCKET);
        }
        slots[slot] = (tag(hash) << Short.SIZE) | stamp;
    }

    /** Forgets a key. Returns its stamp, or {@link #UNKNOWN}. */
    int remove(int fingerprint) {
        long hash = spread(fingerprint);
        int slot = find(hash, tag(hash));
        if (slot == UNKNOWN) {
            return UNKNOWN;
        }
        int stamp = slots[slot] & STAMP_MASK;
        slots[slot] = EMPTY;
        return stamp;
    }

    private int find(long hash, int tag) {
        int first = bucket(hash);
        for (int slot = first; slot < first + SLOTS_PER_BUCKET; slot++) {
            if (slots[slot] >>> Short.SIZE == tag) {
                return slot;
            }
        }
        return UNKNOWN;
    }

    private int bucket(long hash) {
        return (int) (((hash >>> Integer.SIZE) * (slots.length / SLOTS_PER_BUCKET)) >>> Integer.SIZE)
                * SLOTS_PER_BUCKET;
    }

    private static int tag(long hash) {
        return Math.max(EMPTY + 1, (int) hash >>> Short.SIZE);
    }

    /** The hash codes of keys are often consecutive numbers, or multiples of one number. */
    private static long spread(int fingerprint) {
        long hash = fingerprint * 0x9E3779B97F4A7C15L;
        return (hash ^ (hash >>> Integer.SIZE)) * 0xBF58476D1CE4E5B9L;
    }
}
