package io.concord.it.fleet;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/** The highest value of each {@link Cost} in the instances of a JVM. Thread-safe. */
final class Costs {
    private final AtomicLongArray highest = new AtomicLongArray(Cost.values().length);

    void note(Cost cost, long value) {
        highest.accumulateAndGet(cost.ordinal(), value, Math::max);
    }

    void noteTimeSince(Cost cost, long beganNanos) {
        note(cost, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos));
    }

    Runnable notingFailure(Runnable call) {
        return () -> {
            try {
                call.run();
            } catch (RuntimeException | OutOfMemoryError e) {
                if (highest.getAndSet(Cost.FAILURE.ordinal(), 1) == 0) {
                    e.printStackTrace();
                }
            }
        };
    }

    /** Returns the highest value, and resets it. */
    long take(Cost cost) {
        return highest.getAndSet(cost.ordinal(), 0);
    }
}
