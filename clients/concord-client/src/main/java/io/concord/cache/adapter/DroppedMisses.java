package io.concord.cache.adapter;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers approximately the keys that one thread has not found, if there is no room to remember each of them. Each minute of them is one Bloom filter with their oldest stamp. So a slow load rarely
 * undoes a change: only after a second miss of its key, or if changes of other keys have used up its minute. A put of another key can count as a load. Not thread-safe.
 */
final class DroppedMisses {
    private static final int BITS = 1 << 13;
    private static final int MIXER = 0x9E3779B9;

    /** Oldest first. */
    private final List<Minute> minutes = new ArrayList<>(0);

    private static final class Minute {
        final BitSet hashes = new BitSet(BITS);
        Miss standIn;

        /** The misses that no put has followed. */
        long open;

        Minute(Miss first) {
            standIn = first;
        }

        boolean mayContain(int hash) {
            return hashes.get(bit(hash, 1)) && hashes.get(bit(hash, 2));
        }
    }

    private static int bit(int hash, int number) {
        int mixed = hash;
        for (int round = 0; round < number; round++) {
            mixed = (mixed ^ (mixed >>> Short.SIZE)) * MIXER;
        }
        return (mixed >>> Short.SIZE) & (BITS - 1);
    }

    void add(int hash, Miss miss) {
        minutes.removeIf(minute -> !minute.standIn.isKeptAt(miss.nanos()));
        if (minutes.isEmpty() || !minutes.get(minutes.size() - 1).standIn.isRecentAt(miss.nanos())) {
            minutes.add(new Minute(miss));
        }
        var last = minutes.get(minutes.size() - 1);
        long stamp = Math.min(last.standIn.stamp(), miss.stamp());
        last.standIn = new Miss(stamp, stamp, last.standIn.nanos(), false);
        last.hashes.set(bit(hash, 1));
        last.hashes.set(bit(hash, 2));
        last.open++;
    }

    boolean isEmpty() {
        return minutes.isEmpty();
    }

    /** Returns a miss that is at least as old as that of the key; null if the key has none. */
    @Nullable Miss find(int hash, long nowNanos) {
        minutes.removeIf(minute -> !minute.standIn.isKeptAt(nowNanos));
        var minute = oldestWith(hash);
        return minute == null ? null : minute.standIn;
    }

    /** Ends a minute after as many puts as it has misses. Otherwise its old stamp would refuse the next bulk load of the same keys. */
    void take(int hash) {
        var minute = oldestWith(hash);
        if (minute != null && --minute.open == 0) {
            minutes.remove(minute);
        }
    }

    private @Nullable Minute oldestWith(int hash) {
        for (var minute : minutes) {
            if (minute.mayContain(hash)) {
                return minute;
            }
        }
        return null;
    }

    void clear() {
        minutes.clear();
    }
}
