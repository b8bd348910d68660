package io.concord.client.internal.locks;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** The clock, the events and the random numbers of one schedule. Times are milliseconds. */
final class SimulatedTime {
    /** Code that waits runs the other events meanwhile, on the same stack. */
    private static final int WAITERS_MAX = 5;

    private static final long WAIT_MAX = 3_600_000;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::millis).thenComparingLong(Event::number));
    private final Random random;
    private long now;
    private long scheduled;
    private int waiters;

    private record Event(long millis, long number, Runnable task) {}

    SimulatedTime(long seed) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    long now() {
        return now;
    }

    long between(long min, long max) {
        return min + random.nextLong(max - min + 1);
    }

    boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void after(long millis, Runnable task) {
        events.add(new Event(now + Math.max(0, millis), scheduled++, task));
    }

    boolean mayWait() {
        return waiters < WAITERS_MAX;
    }

    void await(BooleanSupplier condition) {
        long began = now;
        waiters++;
        while (!condition.getAsBoolean()) {
            var next = events.poll();
            if (next == null || now - began > WAIT_MAX) {
                throw new IllegalStateException("a caller waits for ever");
            }
            now = next.millis();
            next.task().run();
        }
        waiters--;
    }

    void pass(long millis) {
        long end = now + millis;
        after(millis, () -> {});
        await(() -> now >= end);
    }
}
