package io.concord.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cluster's time as one member counts it. */
@Tag("random")
class ClusterClockTest {
    private static final long MILLI_NANOS = 1_000_000;

    @Test
    void the_time_follows_the_members_clock_minus_one_millisecond() {
        var clock = new ClusterClock(500, 70_000);

        assertThat(clock.at(70_000)).isEqualTo(500);
        assertThat(clock.at(70_001)).isEqualTo(500);
        assertThat(clock.at(71_001)).isEqualTo(1_500);
    }

    @Test
    void a_newer_timestamp_replaces_the_reference_point_even_if_it_is_behind() {
        var clock = new ClusterClock(500, 70_000);

        clock.follow(600, 75_000);

        assertThat(clock.at(76_001)).isEqualTo(1_600);
    }

    @Test
    void a_clock_may_begin_below_zero() {
        var clock = new ClusterClock(0, -5_000);

        assertThat(clock.at(-3_999)).isEqualTo(1_000);
        assertThat(clock.at(1)).isEqualTo(5_000);
    }

    /** The milliseconds of each clock begin at another moment, and entries reach the next leader without delay. */
    @Test
    void a_thousand_changes_of_leader_do_not_gain_a_millisecond() {
        for (var seed = 0; seed < 100; seed++) {
            var random = new Random(Long.getLong("random.seed", 1) + seed);
            var trueNanos = 0L;
            var stamp = 0L;
            for (var leader = 0; leader < 1_000; leader++) {
                var originNanos = random.nextLong(1_000 * MILLI_NANOS);
                var clock = new ClusterClock(stamp, (trueNanos + originNanos) / MILLI_NANOS);
                trueNanos += random.nextLong(10 * MILLI_NANOS);
                stamp = clock.at((trueNanos + originNanos) / MILLI_NANOS);
            }

            assertThat(stamp * MILLI_NANOS).isLessThan(trueNanos + MILLI_NANOS).isPositive();
        }
    }
}
