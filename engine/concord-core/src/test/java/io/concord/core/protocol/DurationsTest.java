package io.concord.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({"500ms, 500 ms", "1500ms, 1500 ms", "5s, 5 s", "10m, 600 s"})
    void a_duration_is_shown_without_rounding(String written, String told) {
        assertThat(Durations.parse(written).map(Durations::text)).contains(told);
    }

    @ParameterizedTest
    @CsvSource({"2h, PT2H", "1h30m, PT1H30M", "1d2m3s4ms, PT24H2M3.004S", "7d, PT168H", "PT0.25S, PT0.25S"})
    void a_duration_is_read_in_both_forms(String written, Duration duration) {
        assertThat(Durations.parse(written)).contains(duration);
    }

    @ParameterizedTest
    @CsvSource({"''", "30m1h", "1h1h", "1h30", "1h 30m"})
    void parts_need_their_units_in_descending_order(String written) {
        assertThat(Durations.parse(written)).isEmpty();
    }
}
