package io.concord.core.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.model.InvalidValueException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyPatternTest {
    @Test
    void claims_are_replaced_by_their_values() {
        var pattern = new KeyPattern("tenants/{claim:tenant_id}/users/{claim:sub}/**");

        assertThat(pattern.claims()).containsExactly("sub", "tenant_id");
        assertThat(pattern.resolve(Map.of("tenant_id", "acme", "sub", "alice"))).contains("tenants/acme/users/alice/");
    }

    @Test
    void the_value_of_a_claim_is_inserted_literally() {
        var pattern = new KeyPattern("{claim:a}/**");

        assertThat(pattern.resolve(Map.of("a", "**"))).contains("**/");
        assertThat(pattern.resolve(Map.of("a", "{claim:a}"))).contains("{claim:a}/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b", "/", "\uD83D"})
    void a_claim_value_that_is_not_one_path_segment_matches_no_key(String value) {
        assertThat(new KeyPattern("t/{claim:a}/**").resolve(Map.of("a", value))).isEmpty();
    }

    @Test
    void a_missing_claim_matches_no_key() {
        assertThat(new KeyPattern("t/{claim:a}").resolve(Map.of("b", "x"))).isEmpty();
    }

    @Test
    void a_claim_value_that_makes_the_key_too_long_matches_no_key() {
        assertThat(new KeyPattern("t/{claim:a}").resolve(Map.of("a", "x".repeat(1022))))
                .isPresent();
        assertThat(new KeyPattern("t/{claim:a}").resolve(Map.of("a", "x".repeat(1023))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"**, ''", "a**, a", "a/**, a/", "a/{claim:b}/c**, a/B/c"})
    void two_stars_at_the_end_match_all_keys_with_the_prefix(String text, String beginning) {
        var pattern = new KeyPattern(text);

        assertThat(pattern.isPrefix()).isTrue();
        assertThat(pattern.resolve(Map.of("b", "B"))).contains(beginning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a*b", "*a", "{claim", "{}", "a}", "{claim:a}", "a/{claim:b}"})
    void a_pattern_without_two_stars_at_the_end_is_one_key(String text) {
        assertThat(new KeyPattern(text).isPrefix()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*", "a*", "a/*", "a**b", "**/a", "a***", "\uD83D"})
    void misplaced_stars_are_refused(String text) {
        assertThatThrownBy(() -> new KeyPattern(text)).isInstanceOf(InvalidValueException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{claim:}", "{claim:a", "a/{claim:a/**"})
    void malformed_claims_are_refused(String text) {
        assertThatThrownBy(() -> new KeyPattern(text)).isInstanceOf(InvalidValueException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{claim:a}**", "t/{claim:a}-**", "{claim:a}{claim:b}", "{claim:a}-{claim:b}/**"})
    void a_claim_without_a_slash_before_the_next_claim_or_wildcard_is_refused(String text) {
        assertThatThrownBy(() -> new KeyPattern(text))
                .isInstanceOf(InvalidValueException.class)
                .hasMessageContaining("needs a '/' after {claim:");
    }

    @Test
    void a_pattern_that_is_too_long_is_refused() {
        assertThatThrownBy(() -> new KeyPattern("x".repeat(1025))).hasMessageContaining("1024");
        assertThatThrownBy(() -> new KeyPattern("x".repeat(2049) + "/**")).hasMessageContaining("2048");
        assertThat(List.of(new KeyPattern("x".repeat(1024)))).hasSize(1);
    }
}
