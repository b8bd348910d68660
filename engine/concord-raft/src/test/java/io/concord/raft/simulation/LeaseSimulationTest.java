package io.concord.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.raft.consensus.Safeguard;
import io.concord.raft.consensus.Settings;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Reads under a leader's lease, with pauses, drifting clocks, restarts, hand-overs and changes of members. */
@Tag("random")
class LeaseSimulationTest {
    static final List<Safeguard> SAFEGUARDS = List.of(
            Safeguard.PROMISE_NO_VOTE,
            Safeguard.PROMISE_AFTER_RESTART,
            Safeguard.LEASE_FROM_START_OF_ROUND,
            Safeguard.END_LEASE_AT_HAND_OVER);

    private static final long SCHEDULES = Long.getLong("raft.simulation.schedules", 40);
    private static final long FIRST_SEED = Long.getLong("random.seed", 1);
    private static final long SEARCHED_MAX = 300;
    private static final double SLOW_CLOCK_RATE = Simulation.Hosts.WITH_LEASES.slowClockRate();

    @Test
    void no_read_under_a_lease_is_stale() {
        long reads = LongStream.range(FIRST_SEED, FIRST_SEED + SCHEDULES)
                .parallel()
                .map(seed -> run(seed, LeaseSimulation.SETTINGS, SLOW_CLOCK_RATE))
                .sum();

        assertThat(reads).isGreaterThan(100 * SCHEDULES);
    }

    @ParameterizedTest
    @FieldSource("SAFEGUARDS")
    void a_read_is_stale_without_a_safeguard(Safeguard safeguard) {
        requireStaleRead(LeaseSimulation.SETTINGS.without(safeguard), SLOW_CLOCK_RATE);
    }

    @Test
    void a_read_is_stale_if_a_clock_has_half_the_rate() {
        requireStaleRead(LeaseSimulation.SETTINGS, 0.5);
    }

    private static void requireStaleRead(Settings settings, double slowClockRate) {
        assertThatThrownBy(() -> LongStream.range(0, SEARCHED_MAX).forEach(seed -> run(seed, settings, slowClockRate)))
                .rootCause()
                .hasMessageContaining("read under a lease");
    }

    private static long run(long seed, Settings settings, double slowClockRate) {
        try {
            return LeaseSimulation.run(seed, settings, slowClockRate);
        } catch (Ledger.Violation e) {
            throw new AssertionError("run it again with -Drandom.seed=" + seed + " -Draft.simulation.schedules=1", e);
        }
    }
}
