package io.concord.cache.adapter;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Tells whether something has happened to one key three times within a minute. Thread-safe. */
public final class Repetitions {
    private static final int REPEATED = 3;
    private static final int KEYS_MAX = 1024;
    private static final long WATCHED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Integer, Integer> byHash = new HashMap<>();
    private long sinceNanos = System.nanoTime();

    /** Counts one event. */
    public synchronized boolean isRepeated(Object key) {
        if (byHash.size() >= KEYS_MAX || System.nanoTime() - sinceNanos > WATCHED_NANOS) {
            byHash.clear();
            sinceNanos = System.nanoTime();
        }
        return byHash.merge(key.hashCode(), 1, Integer::sum) >= REPEATED;
    }
}
