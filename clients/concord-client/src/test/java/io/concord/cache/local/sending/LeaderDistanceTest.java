package io.concord.cache.local.sending;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderDistanceTest {
    private final LeaderDistance distance = new LeaderDistance();

    @ParameterizedTest
    @CsvSource({
        "0, 0, false",
        "900, 10000, false",
        "2000, 124, false",
        "2000, 125, true",
        "900000, 7, false",
        "900000, 8, true"
    })
    void only_many_slow_round_trips_prove_a_distance(long micros, int count, boolean isFar) {
        note(1, micros, count);

        assertThat(distance.isFar()).isEqualTo(isFar);
    }

    @Test
    void one_fast_round_trip_counts_until_the_leader_changes() {
        note(1, 500, 1);
        note(1, 5_000, 1_000);
        assertThat(distance.isFar()).isFalse();

        note(2, 5_000, 50);
        assertThat(distance.isFar()).isTrue();
    }

    private void note(long term, long micros, int count) {
        for (int i = 0; i < count; i++) {
            distance.noteRoundTrip(term, micros * 1_000);
        }
    }
}
