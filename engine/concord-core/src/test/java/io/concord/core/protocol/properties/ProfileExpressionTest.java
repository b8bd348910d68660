package io.concord.core.protocol.properties;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProfileExpressionTest {
    private static final List<String> ACTIVE = List.of("prod", "eu");

    @ParameterizedTest
    @CsvSource({
        "prod,true",
        "!prod,false",
        "prod & eu & !us,true",
        "prod & !(eu | us),false",
        "dev | us,false",
        "(dev | eu,true",
        "prod),true"
    })
    void operators_work_as_in_spring(String expression, boolean matches) {
        assertThat(ProfileExpression.matches(expression, ACTIVE)).isEqualTo(matches);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "!", "!&", "()", "prod & eu | us"})
    void a_malformed_expression_is_refused(String expression) {
        assertThatThrownBy(() -> ProfileExpression.matches(expression, ACTIVE)).hasMessageContaining("write it like");
    }
}
