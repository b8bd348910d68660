package io.concord.benchmarks;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;

/** Runs a blocking operation in several threads at once. Each thread waits for one operation before it starts the next. */
final class Callers {
    /** The operation that each caller repeats. */
    interface Step {
        /**
         * Performs the operation once.
         *
         * @param number how many operations this caller has performed before
         */
        void run(int caller, int number);
    }

    private final Step step;
    private final long endNanos;
    private final long[][] nanos;
    private final int[] counts;
    private final CountDownLatch ended;

    private Callers(int callers, Duration time, Step step) {
        this.step = step;
        this.endNanos = System.nanoTime() + time.toNanos();
        this.nanos = new long[callers][];
        this.counts = new int[callers];
        this.ended = new CountDownLatch(callers);
    }

    /** Runs the callers for some seconds. Fails if one of them fails. */
    static ClosedLoop.Result run(int callers, long seconds, Step step) {
        return run(callers, Duration.ofSeconds(seconds), step);
    }

    static ClosedLoop.Result run(int callers, Duration time, Step step) {
        var all = new Callers(callers, time, step);
        var begin = System.nanoTime();
        for (var caller = 0; caller < callers; caller++) {
            var number = caller;
            new Thread(() -> all.loop(number), "caller-" + caller).start();
        }
        try {
            all.ended.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return all.result(System.nanoTime() - begin);
    }

    private void loop(int caller) {
        try {
            var samples = new long[1024];
            for (var i = 0; System.nanoTime() < endNanos; i++) {
                if (i == samples.length) {
                    samples = Arrays.copyOf(samples, 2 * i);
                }
                var begin = System.nanoTime();
                step.run(caller, i);
                samples[i] = System.nanoTime() - begin;
                counts[caller] = i + 1;
            }
            nanos[caller] = samples;
        } finally {
            ended.countDown();
        }
    }

    private ClosedLoop.Result result(long elapsed) {
        var count = Arrays.stream(counts).sum();
        var sorted = new long[count];
        var filled = 0;
        for (var caller = 0; caller < counts.length; caller++) {
            if (nanos[caller] == null) {
                throw new IllegalStateException("a caller of the benchmark failed; see its stack trace");
            }
            System.arraycopy(nanos[caller], 0, sorted, filled, counts[caller]);
            filled += counts[caller];
        }
        Arrays.sort(sorted);
        return new ClosedLoop.Result(
                count * 1e9 / elapsed, sorted[count / 2] / 1e3, sorted[(int) (count * 0.99)] / 1e3, 0);
    }
}
