package io.concord.benchmarks.comparison;

import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Callers that overwrite random entries with single puts at a fixed rate. They do not make up for a pause. */
final class SteadyPuts {
    private static final int CALLERS = 8;
    private static final long INTERVAL_NANOS =
            TimeUnit.SECONDS.toNanos(CALLERS) / Integer.getInteger("benchmark.puts-per-second", 600);

    private final AtomicLong longestNanos = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final Dataset data;
    private final Dataset.Writer writer;
    private volatile boolean stopped;

    record Result(double longestSeconds, long failures, double perSecond) {
        void requireNoFailure() {
            if (failures > 0) {
                throw new IllegalStateException(failures + " steady puts failed");
            }
        }

        String text() {
            return String.format(
                    Locale.ROOT, "longest pause %.3f s, %d failed, %.0f a second", longestSeconds, failures, perSecond);
        }
    }

    private SteadyPuts(Dataset data, Dataset.Writer writer) {
        this.data = data;
        this.writer = writer;
    }

    static Result during(Dataset data, Dataset.Writer writer, Figures.Step step) throws Exception {
        var puts = new SteadyPuts(data, writer);
        long before = data.puts();
        var callers = IntStream.range(0, CALLERS)
                .mapToObj(caller -> new Thread(() -> puts.call(caller), "steady-" + caller))
                .toList();
        callers.forEach(Thread::start);
        double seconds;
        try {
            seconds = step.seconds();
        } finally {
            puts.stopped = true;
        }
        for (var caller : callers) {
            caller.join();
        }
        return new Result(puts.longestNanos.get() / 1e9, puts.failures.get(), (data.puts() - before) / seconds);
    }

    /** A step in which nothing but the puts happens. */
    static void letRun() throws InterruptedException {
        TimeUnit.SECONDS.sleep(Integer.getInteger("benchmark.steady-seconds", 15));
    }

    /** Each caller has its own entries, and its own moment in the interval, so that the client does not batch the puts. */
    private void call(int caller) {
        while (!stopped) {
            try {
                long now = System.nanoTime();
                long due = now + Math.floorMod(caller * INTERVAL_NANOS / CALLERS - now, INTERVAL_NANOS);
                while (due - System.nanoTime() > 0) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                put(ThreadLocalRandom.current().nextInt(data.entries() / CALLERS) * CALLERS + caller);
            } catch (RuntimeException e) {
                if (failures.incrementAndGet() == 1) {
                    System.err.println("The first steady put failed: " + e);
                }
            }
        }
    }

    private void put(int entry) {
        long begun = System.nanoTime();
        try {
            data.put(writer, entry).join();
        } finally {
            longestNanos.accumulateAndGet(System.nanoTime() - begun, Math::max);
        }
    }
}
