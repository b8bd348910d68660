package io.concord.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonStringsTest {
    @Test
    void quotes_controls_and_half_surrogate_pairs_are_escaped() {
        assertThat(JsonStrings.quoted("\"\\\n\ud800ä😀")).isEqualTo("\"\\\"\\\\\\u000a\\ud800ä😀\"");
    }

    @Test
    void the_ascii_form_has_only_printable_characters() {
        assertThat(JsonStrings.quotedAscii("~\177ä😀")).isEqualTo("\"~\\u007f\\u00e4\\ud83d\\ude00\"");
    }
}
