package io.concord.it.fleet;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Reads the watched keys of an instance in turn, and notes needless loads. One thread calls {@link #readNext}. */
final class Reader {
    private static final int KEYS_AT_ONCE = 4;

    private final Instance instance;
    private final Costs costs;
    private final Map<Integer, Long> lastHitNanos = new ConcurrentHashMap<>();
    private final AtomicInteger clears = new AtomicInteger();
    private long anyHitNanos = System.nanoTime();
    private int nextKey;
    private boolean hadConstant;

    Reader(Instance instance, Costs costs) {
        this.instance = instance;
        this.costs = costs;
    }

    void readNext() {
        for (int i = 0; i < KEYS_AT_ONCE; i++) {
            read(nextKey);
            nextKey = (nextKey + 1) % Keys.WATCHED;
        }
        instance.readPage();
    }

    private void read(int key) {
        boolean isHit = instance.read(key);
        if (isHit) {
            long now = System.nanoTime();
            costs.noteTimeSince(Cost.MILLIS_WITHOUT_HIT, lastHitNanos.getOrDefault(key, now));
            lastHitNanos.put(key, now);
            costs.noteTimeSince(Cost.MILLIS_WITHOUT_ANY_HIT, anyHitNanos);
            anyHitNanos = now;
        }
        if (key == Keys.CONSTANT) {
            clears.addAndGet(hadConstant && !isHit ? 1 : 0);
            hadConstant = isHit;
        }
    }

    boolean hasHitEachKeySince(long nanos) {
        return IntStream.range(0, Keys.WATCHED).allMatch(key -> lastHitNanos.getOrDefault(key, nanos) - nanos > 0);
    }

    /** Notes the losses since the last call, and loads the lost values again. */
    void noteLosses() {
        costs.note(Cost.CLEARS, clears.getAndSet(0));
        int lost = 0;
        for (int key = Keys.WATCHED; key < Keys.FIRST_OF_BURSTS; key++) {
            lost += instance.read(key) ? 0 : 1;
        }
        costs.note(Cost.LOST_VALUES, lost);
    }
}
