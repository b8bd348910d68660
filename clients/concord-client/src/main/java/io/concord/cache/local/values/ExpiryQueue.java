package io.concord.cache.local.values;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries that expire, with the earliest first. It is a heap whose entries know their positions, because the JDK's queue cannot
 * remove quickly, and its tree takes 40 bytes for each entry. Guarded by the lock of its map.
 */
final class ExpiryQueue {
    private static final int CHILDREN = 4;

    private final List<LocalEntry> heap = new ArrayList<>();

    /** Adds an entry if it expires. Its time to live must not change before {@link #remove}. */
    void add(LocalEntry entry) {
        if (entry instanceof LocalEntry.Sliding sliding) {
            sliding.sortedEndNanos = entry.storedNanos + entry.leftNanos(entry.storedNanos);
        } else if (entry.ttlNanos() >= LocalEntry.NEVER_NANOS) {
            return;
        }
        heap.add(entry);
        moveUp(entry, heap.size() - 1);
    }

    void remove(LocalEntry entry) {
        int gap = entry.position;
        if (gap < 0) {
            return;
        }
        entry.position = -1;
        var last = heap.remove(heap.size() - 1);
        if (gap < heap.size()) {
            moveUp(last, sink(gap));
        }
    }

    /** Returns an entry that has expired unless a read has prolonged it; null if there is none. */
    @Nullable LocalEntry firstDue(long nowNanos) {
        return heap.isEmpty() || dueNanos(heap.get(0)) - nowNanos > 0 ? null : heap.get(0);
    }

    /** Moves a gap down to a leaf, and returns that position. */
    private int sink(int from) {
        int gap = from;
        for (long first = (long) gap * CHILDREN + 1; first < heap.size(); first = (long) gap * CHILDREN + 1) {
            int earliest = (int) first;
            for (int other = earliest + 1; other < Math.min(first + CHILDREN, heap.size()); other++) {
                earliest = isEarlier(heap.get(other), heap.get(earliest)) ? other : earliest;
            }
            place(heap.get(earliest), gap);
            gap = earliest;
        }
        return gap;
    }

    private void moveUp(LocalEntry entry, int from) {
        int gap = from;
        while (gap > 0 && isEarlier(entry, heap.get(parent(gap)))) {
            place(heap.get(parent(gap)), gap);
            gap = parent(gap);
        }
        place(entry, gap);
    }

    private void place(LocalEntry entry, int position) {
        heap.set(position, entry);
        entry.position = position;
    }

    private static int parent(int position) {
        return (position - 1) / CHILDREN;
    }

    private static boolean isEarlier(LocalEntry one, LocalEntry other) {
        return dueNanos(one) - dueNanos(other) < 0;
    }

    private static long dueNanos(LocalEntry entry) {
        return entry instanceof LocalEntry.Sliding sliding ? sliding.sortedEndNanos : entry.endNanos;
    }
}
