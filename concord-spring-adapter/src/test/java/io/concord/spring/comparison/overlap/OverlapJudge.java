package io.concord.spring.comparison.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Generates the programs for a fleet, runs them, and fails with the first fault against each rule of {@link OverlapRun}. */
public final class OverlapJudge {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int PROGRAMS = Integer.getInteger("comparison.programs", 60);

    private OverlapJudge() {}

    /**
     * @param instances those in which the generated callers read
     * @param subjects chooses the methods of a program
     */
    public static void run(Fleet fleet, List<Integer> instances, Function<Random, Subject> subjects) {
        var random = new Random(SEED);
        var first = new EnumMap<OverlapRun.Rule, String>(OverlapRun.Rule.class);
        // A dead instance costs each program a lease of two seconds.
        int programs = fleet.situation == Situation.DEAD_THIRD ? Math.max(1, PROGRAMS / 5) : PROGRAMS;

        for (int id = 1; id <= programs; id++) {
            new OverlapRun(fleet, subjects.apply(random), Overlap.of(random, id, instances))
                    .judge()
                    .forEach(fault -> first.putIfAbsent(fault.rule(), fault.text()));
        }

        assertThat(first.values())
                .as("the first fault of each kind with %s and -Drandom.seed=%d", fleet.situation, SEED)
                .isEmpty();
    }
}
