package io.concord.server.service;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts the requests that this node has answered since its start, for the checkup. Thread-safe, and takes no lock. */
public final class Traffic {
    private static final long[] BOUNDS_MICROS = {
        100,
        200,
        500,
        1_000,
        2_000,
        5_000,
        10_000,
        20_000,
        50_000,
        100_000,
        200_000,
        500_000,
        1_000_000,
        2_000_000,
        5_000_000,
        10_000_000
    };

    /** The number of latency buckets: one for each bound, and one for slower requests. Part of the messages between members. */
    public static final int BUCKETS = BOUNDS_MICROS.length + 1;

    /** The kind of a request. A batch can have both reads and writes. */
    public enum Kind {
        READ,
        WRITE,
        BATCH
    }

    /**
     * The counters at one moment.
     *
     * @param errors requests of any kind that the node could not serve
     * @param latency the number of requests in each bucket; see {@link #bounds}
     */
    public record Counts(long reads, long writes, long batches, long errors, List<Long> latency) {
        public Counts {
            latency = List.copyOf(latency);
        }
    }

    private final LongAdder reads = new LongAdder();
    private final LongAdder writes = new LongAdder();
    private final LongAdder batches = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder[] latency =
            Stream.generate(LongAdder::new).limit(BUCKETS).toArray(LongAdder[]::new);

    /** Returns the longest time in each latency bucket but the last. */
    public static List<Duration> bounds() {
        return Arrays.stream(BOUNDS_MICROS)
                .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
                .toList();
    }

    public void count(Kind kind, boolean failed) {
        var counter = switch (kind) {
            case READ -> reads;
            case WRITE -> writes;
            case BATCH -> batches;
        };
        counter.increment();
        if (failed) {
            errors.increment();
        }
    }

    public void time(Duration elapsed) {
        int found = Arrays.binarySearch(BOUNDS_MICROS, elapsed.toNanos() / 1_000);
        latency[found >= 0 ? found : -found - 1].increment();
    }

    public Counts counts() {
        return new Counts(
                reads.sum(),
                writes.sum(),
                batches.sum(),
                errors.sum(),
                Stream.of(latency).map(LongAdder::sum).toList());
    }
}
