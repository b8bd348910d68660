package io.concord.spring.session.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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
    private final HttpClient probe =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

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

            assertThat(health(server, "").statusCode()).isEqualTo(503);
            assertThat(health(server, "/concord").statusCode()).isEqualTo(503);
            assertThat(health(server, "/liveness").statusCode()).isEqualTo(200);
            assertThat(health(server, "/readiness").statusCode()).isEqualTo(200);
            outage.close();
            awaitUp(server);
        }
    }

    private void awaitUp(Server server) {
        await().untilAsserted(
                        () -> assertThat(health(server, "/concord").body()).contains("UP"));
    }

    private HttpResponse<String> health(Server server, String part) {
        var request =
                HttpRequest.newBuilder(server.uri("/actuator/health" + part)).build();
        return probe.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
