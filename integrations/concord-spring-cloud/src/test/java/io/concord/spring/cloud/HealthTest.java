package io.concord.spring.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A load balancer that checks the health of instances must keep them during an outage. */
@ConcordTest
@Tag("boot-3")
@Tag("wide")
class HealthTest {
    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    @SuppressWarnings("try")
    void an_application_with_only_discovery_stays_up_in_an_outage(String type, EmbeddedConcord store) throws Exception {
        try (var applications = new Applications(store)) {
            var shop = applications.start("shop", "--spring.main.web-application-type=" + type);
            var health = Applications.uri(shop, "/actuator/health");
            assertThat(Applications.get(health).statusCode()).isEqualTo(200);

            try (var outage = store.makeUnavailable()) {
                assertThat(Applications.get(health).statusCode()).isEqualTo(200);
            }
        }
    }
}
