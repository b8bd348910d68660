package io.concord.spring.session.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Tests the health of an application that uses Concord only for its sessions. */
@ConcordTest
@Tag("boot-3")
@Tag("wide")
class HealthTest {
    @EnableAutoConfiguration
    static class Application {}

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void an_outage_shows_in_the_health_but_not_in_liveness_and_readiness(
            WebApplicationType type, EmbeddedConcord store) {
        try (var server = Server.start(
                store,
                type,
                Application.class,
                "concord.health.timeout=500ms",
                "management.endpoint.health.probes.enabled=true",
                "management.endpoint.health.show-components=always")) {
            awaitUp(server);

            var outage = store.makeUnavailable();

            assertThat(status(server, "")).isEqualTo(503);
            assertThat(status(server, "/concord")).isEqualTo(503);
            assertThat(status(server, "/liveness")).isEqualTo(200);
            assertThat(status(server, "/readiness")).isEqualTo(200);
            outage.close();
            awaitUp(server);
        }
    }

    private static void awaitUp(Server server) {
        await().untilAsserted(() -> assertThat(
                        new User().get(server.uri("/actuator/health/concord")).body())
                .contains("UP"));
    }

    private static int status(Server server, String part) {
        return new User().get(server.uri("/actuator/health" + part)).statusCode();
    }
}
