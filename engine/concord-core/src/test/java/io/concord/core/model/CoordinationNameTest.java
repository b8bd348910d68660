package io.concord.core.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.HashMap;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms here are keys of stored locks, so they never change. */
class CoordinationNameTest {
    @ParameterizedTest
    @CsvSource({
        "nightly, nightly",
        "10.0.0.7:8080, 10.0.0.7:8080",
        "Az09._-:@, Az09._-:@",
        "orders/42, orders~2F42",
        "a+b@example.org, a~2Bb@example.org",
        "müller, m~C3~BCller",
        "my shop, my~20shop",
        "a;17, a~3B17",
        ".., ~2E.",
        "a~2Fb, a~7E2Fb",
        "100%, 100~25"
    })
    void a_name_has_one_form(String name, String form) {
        assertThat(CoordinationName.encode(name)).isEqualTo(form);
        assertThat(CoordinationName.decode(form)).isEqualTo(name);
        assertThat(CoordinationName.isEncoded(form)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"m~c3~bcller, m~C3~BCller", "müller, m~C3~BCller", "~6Eightly, nightly", "a~, a~7E", "a~FF, a~7EFF"})
    void other_spellings_in_a_path_lead_to_that_form(String segment, String form) {
        assertThat(CoordinationName.ofPath(segment)).isEqualTo(form);
        assertThat(CoordinationName.isEncoded(segment)).isFalse();
    }

    @Test
    void different_names_have_different_forms() {
        var random = new Random(1);
        var names = new HashMap<String, String>();
        for (int i = 0; i < 20_000; i++) {
            var name = new StringBuilder();
            random.ints(1 + random.nextInt(6), 0, 9).forEach(pick -> name.append("~27EF/.üa".charAt(pick)));

            var form = CoordinationName.encode(name.toString());

            assertThat(names.computeIfAbsent(form, unused -> name.toString())).isEqualTo(name.toString());
            assertThat(CoordinationName.decode(form)).isEqualTo(name.toString());
        }
    }

    @Test
    void the_longest_names_fit_into_the_key_of_an_instance() {
        var form = CoordinationName.encode("/".repeat(160));

        assertThat(new Key("services/" + form + "/" + form).text()).hasSize(970);
        assertThatExceptionOfType(InvalidValueException.class)
                .isThrownBy(() -> CoordinationName.encode("a".repeat(161)))
                .withMessageContaining("161 bytes; the limit is 160");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a\n", "a\u0000b", "a\ud800"})
    void a_name_is_visible_text(String name) {
        assertThatExceptionOfType(InvalidValueException.class)
                .isThrownBy(() -> CoordinationName.encode(name))
                .withMessageContaining("name of a lock");
    }
}
