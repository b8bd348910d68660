package io.concord.raft.storage;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/** Counters of the log; for any thread. */
final class StorageCounters {
    private final LongConsumer syncNanos;
    private final LongAdder syncs = new LongAdder();
    private final LongAdder appendedBytes = new LongAdder();
    private final LongAdder logBytes = new LongAdder();

    StorageCounters(LongConsumer syncNanos) {
        this.syncNanos = syncNanos;
    }

    void synced(long nanos) {
        syncs.increment();
        syncNanos.accept(nanos);
    }

    void appended(long bytes) {
        appendedBytes.add(bytes);
        logBytes.add(bytes);
    }

    /** Adds the size of a new segment, or subtracts what was cut off or deleted. {@link #appended} counts the entries. */
    void logGrew(long bytes) {
        logBytes.add(bytes);
    }

    long syncs() {
        return syncs.sum();
    }

    long appendedBytes() {
        return appendedBytes.sum();
    }

    long logBytes() {
        return logBytes.sum();
    }
}
