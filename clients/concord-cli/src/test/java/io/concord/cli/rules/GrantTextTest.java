package io.concord.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class GrantTextTest {
    @Test
    void a_grant_has_verbs_a_namespace_and_a_key_which_may_contain_colons() {
        assertThat(new GrantText().convert("read:*:a:b/**"))
                .hasToString("{\"namespace\":\"*\",\"key\":\"a:b/**\",\"verbs\":[\"read\"]}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {"read+watch:shop:a:b shop a:b", "read::shop:eu::a:b shop:eu a:b", "read::*::a::b * a::b"})
    void two_colons_separate_the_parts_if_the_namespace_has_a_colon(String text, String namespace, String key) {
        var grant = new GrantText().convert(text);

        assertThat(grant.getString("namespace")).isEqualTo(namespace);
        assertThat(grant.getString("key")).isEqualTo(key);
        assertThat(new GrantText().convert(GrantText.of(grant))).isEqualTo(grant);
    }

    /** {@code concord rules list} prints commas and {@code concord token list} prints plus signs. */
    @ParameterizedTest
    @ValueSource(strings = {"read,watch:shop:a", "read+watch:shop:a"})
    void verbs_are_separated_by_a_comma_or_a_plus_sign(String text) {
        assertThat(new GrantText().convert(text).getJsonArray("verbs")).hasToString("[\"read\",\"watch\"]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "read", "read:default", ":default:k", "read::k", "read::a:k", "read:default:"})
    void an_incomplete_grant_is_wrong_usage(String text) {
        assertThatThrownBy(() -> new GrantText().convert(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("VERBS:NAMESPACE:KEY");
    }
}
