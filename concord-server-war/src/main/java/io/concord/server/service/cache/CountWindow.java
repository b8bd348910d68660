package io.concord.server.service.cache;

import io.concord.core.protocol.client.CacheCounts;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** The counts of the last periods of equal length. The newest period is still running. Not thread-safe. */
final class CountWindow {
    private final long periodMillis;
    private final long[] periods;
    private final CacheCounts[] counts;

    CountWindow(int length, long periodMillis) {
        this.periodMillis = periodMillis;
        this.periods = new long[length];
        this.counts = new CacheCounts[length];
        Arrays.fill(counts, CacheCounts.NONE);
    }

    void add(CacheCounts more, long atMillis) {
        long period = atMillis / periodMillis;
        counts[slot(period)] = of(period).plus(more);
        periods[slot(period)] = period;
    }

    /** Returns all periods, the oldest first. */
    List<CacheCounts> all(long nowMillis) {
        long newest = nowMillis / periodMillis;
        return LongStream.rangeClosed(newest - counts.length + 1, newest)
                .mapToObj(this::of)
                .toList();
    }

    CacheCounts total(long nowMillis) {
        var total = CacheCounts.NONE;
        for (int age = 0; age < counts.length; age++) {
            total = total.plus(of(nowMillis / periodMillis - age));
        }
        return total;
    }

    static CacheCounts sum(List<CacheCounts> parts) {
        return parts.stream().filter(part -> !part.isEmpty()).reduce(CacheCounts.NONE, CacheCounts::plus);
    }

    private CacheCounts of(long period) {
        return periods[slot(period)] == period ? counts[slot(period)] : CacheCounts.NONE;
    }

    private int slot(long period) {
        return Math.floorMod(period, counts.length);
    }
}
