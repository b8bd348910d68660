package io.concord.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonStringsTest {
    @Test
    void quotes_controls_and_half_surrogate_pairs_are_escaped() {
        assertThat(JsonStrings.quoted("\"\\\n\ud800ä😀")).isEqualTo("\"\\\"\\\\\\u000a\\ud800ä😀\"");
    }
}
