package io.concord.cache.local.values;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Finds local entries by the 32-bit hash of a key or tag (the <i>fingerprint</i>), which an invalidation carries instead of the key.
 * It is a hash table with linear probing, because the JDK's map would take 80 bytes for each entry. Guarded by the lock of its map.
 */
final class FingerprintIndex {
    private static final int FIRST_CAPACITY = 16;

    /** Keeps an application's users from choosing keys that crowd one part of the table. */
    private final int seed = ThreadLocalRandom.current().nextInt();

    private int[] fingerprints = new int[FIRST_CAPACITY];

    /** Each used slot has a {@link LocalEntry} or {@link Several}. */
    private @Nullable Object[] slots = new Object[FIRST_CAPACITY];

    private int used;

    private record Several(Set<LocalEntry> entries) {}

    /** Returns a copy. */
    List<LocalEntry> get(int fingerprint) {
        var found = slots[find(fingerprint)];
        if (found instanceof Several several) {
            return List.copyOf(several.entries);
        }
        return found == null ? List.of() : List.of((LocalEntry) found);
    }

    void add(LocalEntry entry) {
        for (int i = 0; i < entry.fingerprintCount(); i++) {
            add(entry.fingerprint(i), entry);
        }
    }

    private void add(int fingerprint, LocalEntry entry) {
        int at = find(fingerprint);
        if (slots[at] instanceof Several several) {
            several.entries.add(entry);
        } else if (slots[at] instanceof LocalEntry other) {
            var both = new Several(Collections.newSetFromMap(new IdentityHashMap<>(2)));
            Collections.addAll(both.entries, other, entry);
            slots[at] = both;
        } else {
            fingerprints[at] = fingerprint;
            slots[at] = entry;
            if (++used > slots.length / 4 * 3) {
                grow();
            }
        }
    }

    void remove(LocalEntry entry) {
        for (int i = 0; i < entry.fingerprintCount(); i++) {
            remove(entry.fingerprint(i), entry);
        }
    }

    private void remove(int fingerprint, LocalEntry entry) {
        int at = find(fingerprint);
        if (slots[at] == entry
                || (slots[at] instanceof Several several
                        && several.entries.remove(entry)
                        && several.entries.isEmpty())) {
            free(at);
        }
    }

    /** Moves later slots back, so that no search ends early at the gap. */
    private void free(int slot) {
        int mask = slots.length - 1;
        int gap = slot;
        for (int at = (gap + 1) & mask; slots[at] != null; at = (at + 1) & mask) {
            if (((at - home(fingerprints[at])) & mask) >= ((at - gap) & mask)) {
                fingerprints[gap] = fingerprints[at];
                slots[gap] = slots[at];
                gap = at;
            }
        }
        slots[gap] = null;
        used--;
    }

    private void grow() {
        int[] oldFingerprints = fingerprints;
        @Nullable Object[] oldSlots = slots;
        // Both arrays exist before either is used, so a full heap leaves the index intact.
        var larger = new int[2 * oldSlots.length];
        slots = new Object[larger.length];
        fingerprints = larger;
        for (int from = 0; from < oldSlots.length; from++) {
            if (oldSlots[from] != null) {
                int to = find(oldFingerprints[from]);
                fingerprints[to] = oldFingerprints[from];
                slots[to] = oldSlots[from];
            }
        }
    }

    /** Returns the slot of a fingerprint, or the free slot that it would get. */
    private int find(int fingerprint) {
        int at = home(fingerprint);
        while (slots[at] != null && fingerprints[at] != fingerprint) {
            at = (at + 1) & (slots.length - 1);
        }
        return at;
    }

    private int home(int fingerprint) {
        return (int) (((fingerprint ^ seed) * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) & (slots.length - 1);
    }
}
