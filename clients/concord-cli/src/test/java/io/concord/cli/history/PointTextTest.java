package io.concord.cli.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** It is three in the morning in Berlin. */
class PointTextTest {
    private final StringWriter said = new StringWriter();
    private final PointText points = new PointText(
            Clock.fixed(Instant.parse("2026-11-30T02:00:00Z"), ZoneId.of("Europe/Berlin")), Terminal.plain(said, said));

    @ParameterizedTest
    @CsvSource({
        "10m, 2026-11-30T01:50:00Z",
        "-10m, 2026-11-30T01:50:00Z",
        "10 minutes ago, 2026-11-30T01:50:00Z",
        "1h30m, 2026-11-30T00:30:00Z",
        "500ms, 2026-11-30T01:59:59.500Z",
        "1 week, 2026-11-23T02:00:00Z",
        "PT1H, 2026-11-30T01:00:00Z",
        "now, 2026-11-30T02:00:00Z",
        "2:15, 2026-11-30T01:15:00Z",
        "23:50, 2026-11-29T22:50:00Z",
        "2026-11-30, 2026-11-29T23:00:00Z",
        "2026-07-01 14:30, 2026-07-01T12:30:00Z",
        "2026-07-01T14:30:05.25, 2026-07-01T12:30:05.250Z",
        "2026-07-01 14:30 UTC, 2026-07-01T14:30:00Z",
        "2026-07-01 14:30:00 -0500, 2026-07-01T19:30:00Z",
        "2026-10-25T02:30+01:00, 2026-10-25T01:30:00Z"
    })
    void a_time_is_read_as_people_type_it_and_its_instant_is_named(String text, String instant) {
        assertThat(points.past("--to", text)).isEqualTo(instant);

        assertThat(said.toString()).contains("--to '" + text + "' means " + instant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "42", "2026-11-30T01:15:07.412Z"})
    void a_revision_or_an_instant_needs_no_explanation(String text) {
        assertThat(points.past("--to", text)).isEqualTo(text);

        assertThat(said.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "1.5h", "1 month", "10m5", "25:00", "2026-02-30", "30.11.2026", "999999999999d"})
    void other_text_is_refused_with_examples(String text) {
        assertThatThrownBy(() -> points.past("--to", text))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("is not valid; write a revision, or a time such as");
    }

    @Test
    void a_time_that_happened_twice_needs_its_offset() {
        assertThatThrownBy(() -> points.past("--to", "2026-10-25 02:30"))
                .hasMessageEndingWith("write 2026-10-25T02:30+02:00 or 2026-10-25T02:30+01:00");
    }

    @Test
    void only_the_end_of_a_diff_may_be_in_the_future() {
        assertThatThrownBy(() -> points.past("--to", "2026-11-30T03:00Z")).hasMessageContaining("in the future");
        assertThat(points.any("--to", "2026-11-30T03:00Z")).isEqualTo("2026-11-30T03:00:00Z");
    }
}
