package io.concord.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.protocol.readable.ReadableKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedLiteralsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "m:7.00|7|true",
                "l:7|7.0|true",
                "d:0x1.cp2|7|true",
                "z:true|True|true",
                "r:Id(m:7.0)|7|true",
                "l:70|7|false",
                "s:007|7|false",
                "s:tea|Tea|false"
            })
    void a_literal_matches_in_any_spelling_and_a_text_only_exactly(String stored, String typed, boolean matches) {
        assertThat(ReadableKey.of(stored).isTypedAs(typed)).isEqualTo(matches);
    }
}
