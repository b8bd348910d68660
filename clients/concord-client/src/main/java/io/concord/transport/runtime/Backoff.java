package io.concord.transport.runtime;

import java.util.function.DoubleSupplier;

/**
 * The pause before a retry. It doubles with each failure in a row, up to a limit. Half of it is random, so that clients that
 * failed together do not retry together.
 */
public record Backoff(long firstNanos, long mostNanos, DoubleSupplier random) {
    private static final int DOUBLINGS_MAX = 30;

    public long nanos(int failures) {
        int doublings = Math.min(Math.max(failures - 1, 0), DOUBLINGS_MAX);
        long full = firstNanos > mostNanos >> doublings ? mostNanos : firstNanos << doublings;
        long certain = full / 2;
        return certain + (long) (certain * random.getAsDouble());
    }
}
