package io.concord.core;

import java.util.stream.LongStream;

/** The seeds of the random tests: {@code -Drandom.seed=} sets the first, {@code -Dsimulation.seeds=} their number. */
public final class Seeds {
    public static final long FIRST = Long.getLong("random.seed", 1);
    public static final int COUNT = Integer.getInteger("simulation.seeds", 40);

    static {
        System.out.println("Random tests: -Drandom.seed=" + FIRST + " repeats this run");
    }

    private Seeds() {}

    public static LongStream all() {
        return LongStream.range(FIRST, FIRST + COUNT);
    }
}
