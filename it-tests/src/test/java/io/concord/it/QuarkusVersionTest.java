package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.concord.quarkus.deployment.QuarkusVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuarkusVersionTest {
    @ParameterizedTest
    @CsvSource({
        "3.33.0, true",
        "3.37.4.redhat-00001, true",
        "3.4.1, false",
        "3.38.0.CR1, false",
        "4.35.0, false",
        "999-SNAPSHOT, false"
    })
    void a_range_includes_only_its_lower_limit(String version, boolean isWithin) {
        assertThat(QuarkusVersion.isWithin(version, "[3.33,3.38)")).isEqualTo(isWithin);
    }

    @Test
    void a_missing_hook_is_named_with_its_remedy() {
        assertThatIllegalStateException()
                .isThrownBy(() -> QuarkusVersion.require("io.quarkus.Gone"))
                .withMessageContainingAll("io.quarkus.Gone", "upgrade Concord");
    }
}
