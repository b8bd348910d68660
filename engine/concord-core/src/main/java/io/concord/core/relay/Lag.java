package io.concord.core.relay;

import java.util.Arrays;
import java.util.OptionalLong;

/** Measures how long one subscriber takes to confirm a notice, one notice at a time. Not thread-safe. */
final class Lag {
    private static final int SAMPLES = 9;
    private static final int SAMPLES_MIN = 5;
    private static final long AGE_MILLIS_MAX = 600_000;

    private final long[] samplesMillis = new long[SAMPLES];
    private long count;

    /** The number of the notice that is measured; 0 for none. */
    private long number;

    private long sinceMillis;

    void awaited(long notice, long nowMillis) {
        if (number == 0) {
            number = notice;
            sinceMillis = nowMillis;
        }
    }

    void confirmed(long notice, long nowMillis) {
        if (number != 0 && notice >= number) {
            samplesMillis[(int) (count++ % SAMPLES)] = nowMillis - sinceMillis;
            number = 0;
        }
    }

    OptionalLong medianMillis(long nowMillis) {
        if (count < SAMPLES_MIN || nowMillis - sinceMillis > AGE_MILLIS_MAX) {
            return OptionalLong.empty();
        }
        var sorted = Arrays.stream(samplesMillis, 0, (int) Math.min(count, SAMPLES))
                .sorted()
                .toArray();
        return OptionalLong.of(sorted[sorted.length / 2]);
    }
}
