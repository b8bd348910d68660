package io.concord.cli.dev.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealthProbeTest {
    @Test
    void a_node_that_is_up_is_ready() {
        assertThat(HealthProbe.read(200, "{}").isReady()).isTrue();
    }

    @Test
    void the_reason_is_that_of_the_first_check_that_is_down() {
        var health = HealthProbe.read(503, """
                {"status":"DOWN","checks":[
                  {"name":"storage","status":"UP","data":{}},
                  {"name":"raft","status":"DOWN","data":{"reason":"no leader","term":7}}]}""");

        assertThat(health).hasToString("waiting for the cluster: raft (no leader)");
    }

    @Test
    void data_without_a_reason_is_shown_completely() {
        var health = HealthProbe.read(
                503,
                "{\"status\":\"DOWN\",\"checks\":[{\"name\":\"raft\",\"status\":\"DOWN\",\"data\":{\"leader\":\"none\"}}]}");

        assertThat(health.reason()).isEqualTo("raft (leader=none)");
    }

    @Test
    void a_report_without_checks_means_that_the_application_has_not_started() {
        assertThat(HealthProbe.read(503, "{\"status\":\"DOWN\",\"checks\":[]}").reason())
                .isEqualTo("the application has not started yet");
    }

    @Test
    void an_answer_without_a_health_report_is_shown_by_its_status() {
        assertThat(HealthProbe.read(404, "<html>").reason()).contains("HTTP status 404");
    }
}
