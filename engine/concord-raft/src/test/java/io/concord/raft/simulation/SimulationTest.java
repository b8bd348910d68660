package io.concord.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs many random schedules with faults, thousands of them in the long tests. None may break a promise. */
@Tag("random")
class SimulationTest {
    private static final long SCHEDULES = Long.getLong("raft.simulation.schedules", 40);
    private static final long FIRST_SEED = Long.getLong("random.seed", 1);

    private static final long REPORT_EVERY = 10_000;
    private static final AtomicLong DONE = new AtomicLong();

    /** Seeds beyond the first ones whose schedules once broke a promise in the profile {@code soak}. They are never removed. */
    private static final List<Long> KEPT = List.of();

    @Test
    void no_schedule_breaks_a_promise() {
        var results = LongStream.range(FIRST_SEED, FIRST_SEED + SCHEDULES)
                .parallel()
                .mapToObj(SimulationTest::run)
                .toList();

        assertThat(results.stream().mapToLong(Simulation.Result::answers).sum())
                .as("load")
                .isGreaterThan(SCHEDULES * 100);
        assertThat(results.stream()
                        .mapToLong(Simulation.Result::snapshotsInstalled)
                        .sum())
                .as("snapshots of a leader, installed by others")
                .isGreaterThanOrEqualTo(SCHEDULES / 5);
    }

    @ParameterizedTest
    @EnumSource
    void no_schedule_with_automatically_replaced_disks_breaks_a_promise(Simulation.Scenario scenario) {
        var plan = Simulation.Plan.sound().replacingAutomatically();
        var schedules = Math.max(1, SCHEDULES / 4);

        var changes = LongStream.range(FIRST_SEED, FIRST_SEED + schedules)
                .parallel()
                .map(seed ->
                        check(seed, () -> Simulation.run(seed, plan, scenario)).voterChanges())
                .sum();

        assertThat(changes).as("changes of the voters").isGreaterThanOrEqualTo(schedules / 2);
    }

    @Test
    void no_schedule_with_old_copies_of_disks_breaks_a_promise() {
        var results = LongStream.range(FIRST_SEED, FIRST_SEED + Math.max(1, SCHEDULES / 4))
                .parallel()
                .mapToObj(seed -> check(seed, () -> OldCopySimulation.run(seed)))
                .toList();

        assertThat(results).allMatch(result -> result.answers() > 0);
    }

    @Test
    void no_schedule_with_leases_breaks_a_promise() {
        var plan = Simulation.Plan.sound().on(Simulation.Hosts.WITH_LEASES);

        var results = LongStream.range(FIRST_SEED, FIRST_SEED + Math.max(1, SCHEDULES / 4))
                .parallel()
                .mapToObj(seed -> run(seed, seed % 3 == 0 ? plan.replacingAutomatically() : plan))
                .toList();

        assertThat(results).allMatch(result -> result.answers() > 0);
    }

    @Test
    void schedules_that_find_planted_bugs_break_no_promise_without_them() {
        var results = LongStream.concat(
                        KEPT.stream().mapToLong(Long::longValue),
                        DetectionTest.BUGS.stream().mapToLong(DetectionTest.Bug::schedule))
                .distinct()
                .parallel()
                .mapToObj(SimulationTest::run)
                .toList();

        assertThat(results).allMatch(result -> result.answers() > 0);
    }

    private static Simulation.Result run(long seed) {
        return run(seed, Simulation.Plan.sound());
    }

    private static Simulation.Result run(long seed, Simulation.Plan plan) {
        return check(seed, () -> Simulation.run(seed, plan));
    }

    private static Simulation.Result check(long seed, Supplier<Simulation.Result> schedule) {
        try {
            var result = schedule.get();
            assertThat(result.falseAlarms())
                    .as("sound disks that were taken for old copies")
                    .isZero();
            if (DONE.incrementAndGet() % REPORT_EVERY == 0) {
                System.out.println("Simulation: " + DONE.get() + " schedules have kept every promise");
            }
            return result;
        } catch (Throwable e) {
            var failure = new AssertionError(
                    "schedule " + seed + ": run it again with -Drandom.seed=" + seed
                            + " -Draft.simulation.schedules=1 -Draft.simulation.trace=true",
                    e);
            // A soak test takes hours and may be interrupted, so each failure is printed at once.
            System.out.println("Simulation: " + failure.getMessage() + ": " + e);
            throw failure;
        }
    }
}
