package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.keys.TokenMinter;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests of {@code bin/concord doctor} on three servers: all running, one down, and with a token that has no permission. */
@ExtendWith(SharedCluster.class)
@Tag("wide")
class DoctorIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final List<String> IDS = List.of("n1", "n2", "n3");

    /** Checks whose result does not depend on the machine that runs the tests. Disks and clocks do, so they are missing here. */
    private static final Set<String> OF_THE_CLUSTER =
            Set.of("leader", "quorum", "vote", "lag", "state", "port", "log", "memory", "certificate", "version");

    private static LocalCluster cluster;

    @BeforeAll
    static void start(LocalCluster shared) {
        cluster = shared;
        Clusters.leader(cluster, IDS, TIMEOUT);
    }

    private static Shell.Ended doctor(String token, String... more) throws IOException {
        var endpoints = cluster.endpoints().stream().map(URI::toString).collect(Collectors.joining(","));
        var shell = new Shell(Map.of("CONCORD_ENDPOINTS", endpoints, "CONCORD_TOKEN", token));
        var arguments = new String[more.length + 1];
        arguments[0] = "doctor";
        System.arraycopy(more, 0, arguments, 1, more.length);
        return shell.concord(arguments);
    }

    private static String token(TokenGroup group) {
        return cluster.tokens().mint("operator", group, Duration.ofHours(1));
    }

    private static JsonObject report(Shell.Ended ended) {
        try (var reader = Json.createReader(new StringReader(ended.out()))) {
            return reader.readObject();
        }
    }

    private static List<JsonObject> findings(JsonObject report, String check) {
        return report.getJsonArray("findings").getValuesAs(JsonObject.class).stream()
                .filter(finding -> finding.getString("check").equals(check))
                .toList();
    }

    @Test
    void an_application_whose_token_expires_is_named_until_the_token_is_revoked() throws IOException {
        var earlier = new TokenMinter(cluster.tokens().key(), Clock.offset(Clock.systemUTC(), Duration.ofDays(-28)));
        var shop =
                new Client(cluster.endpoint("n2"), earlier.mint("aging-shop", TokenGroup.READER, Duration.ofDays(30)));
        var operator = earlier.mint("operator", TokenGroup.READER, Duration.ofDays(30));
        var n1 = SharedCluster.client(cluster, "n1", TokenGroup.ADMIN);
        var n2 = SharedCluster.client(cluster, "n2", TokenGroup.ADMIN);

        assertThat(shop.send("GET", "/v1/namespaces", null).statusCode()).isEqualTo(200);

        assertThat(findings(report(doctor(operator, "--output", "json")), "token"))
                .map(finding -> finding.getString("subject"))
                .contains("aging-shop")
                .doesNotContain("operator");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(Client.text(n1.send("GET", "/v1/cluster/checkup", null))).contains("aging-shop");
            assertThat(Client.text(n2.send("GET", "/metrics", null)))
                    .containsPattern("concord_token_expiry_seconds.*\"aging-shop\".* 172[0-9]{3}");
        });

        n2.sendJson("POST", "/v1/tokens/revocations", "{\"subject\":\"aging-shop\"}");

        await().atMost(TIMEOUT)
                .until(() -> !Client.text(n2.send("GET", "/metrics", null)).contains("aging-shop"));
    }

    @Test
    void a_reader_can_examine_every_member_of_a_healthy_cluster() throws IOException {
        var ended = await().atMost(TIMEOUT)
                .until(
                        () -> doctor(token(TokenGroup.READER), "--output", "json"),
                        // Members report twice a second, so the reports of a member that has just joined may still be
                        // missing.
                        seen -> findings(report(seen), "vote").size() == 3
                                && findings(report(seen), "lag").size() == 3);
        var report = report(ended);

        assertThat(ended.exitCode()).isEqualTo(report.getString("result").equals("ok") ? 0 : 3);
        for (var check : OF_THE_CLUSTER) {
            assertThat(findings(report, check))
                    .as(check)
                    .isNotEmpty()
                    .allMatch(finding -> finding.getString("result").equals("ok"));
        }
        for (var check : List.of("answer", "quorum", "state", "fsync", "disk", "log", "memory")) {
            assertThat(findings(report, check))
                    .as(check)
                    .extracting(finding -> finding.getString("subject"))
                    .containsExactlyElementsOf(IDS);
        }
        assertThat(findings(report, "round-trip")).hasSize(6).allMatch(finding -> {
            var millis = finding.getJsonNumber("value").doubleValue();
            return millis > 0 && millis < 1_000 && finding.getString("unit").equals("ms");
        });
        assertThat(findings(report, "certificate")).hasSize(6);
        assertThat(report.getJsonArray("notes").toString())
                .containsPattern("Open Liberty [0-9.]+ of n1, n2, n3 has known vulnerabilities");
        // All nodes run on one machine and share its clock.
        assertThat(findings(report, "clock"))
                .hasSize(4)
                .allMatch(finding -> finding.getString("result").equals("ok"));
    }

    @Test
    void the_default_output_is_a_table() throws IOException {
        var ended = doctor(token(TokenGroup.ADMIN));

        assertThat(ended.out())
                .startsWith("RESULT")
                .containsPattern("ok +leader +cluster n[123] in term [0-9]+")
                .containsPattern("ok +round-trip +n1 to n2 .* ms; n1 to n3 .* ms; ")
                .containsPattern("ok +certificate +n1 https [0-9.]+ days left; n1 cluster ");
        assertThat(ended.err()).isEmpty();
    }

    @Tag("long")
    @Test
    void a_member_that_is_down_is_reported_with_its_port_and_the_others_are_examined() throws IOException {
        cluster.kill("n3");
        try {
            assertN3IsFoundDown();
        } finally {
            cluster.start("n3");
            cluster.awaitReady(Clusters.START_TIMEOUT);
        }
    }

    private static void assertN3IsFoundDown() throws IOException {
        var ended = await().atMost(TIMEOUT)
                .until(
                        () -> doctor(token(TokenGroup.ADMIN), "--output", "json"),
                        seen -> findings(report(seen), "quorum").stream()
                                        .allMatch(finding -> finding.getInt("value") == 2)
                                && findings(report(seen), "leader")
                                        .get(0)
                                        .getString("result")
                                        .equals("ok"));

        assertThat(ended.exitCode()).isEqualTo(3);
        var report = report(ended);
        assertThat(report.getString("result")).isEqualTo("problem");
        assertThat(findings(report, "answer"))
                .filteredOn(finding -> finding.getString("result").equals("problem"))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.getString("subject"))
                            .isEqualTo(cluster.endpoint("n3").toString());
                    assertThat(finding.getString("measured")).isEqualTo("no server listens at this address");
                    assertThat(finding.getString("advice")).contains("start it");
                });
        assertThat(findings(report, "port"))
                .filteredOn(finding -> finding.getString("result").equals("problem"))
                .hasSize(2)
                .allSatisfy(finding -> {
                    assertThat(finding.getString("peer")).isEqualTo("n3");
                    assertThat(finding.getString("measured"))
                            .isEqualTo("nothing listens at 127.0.0.1:"
                                    + cluster.layout().node("n3").clusterPort());
                });
        assertThat(findings(report, "quorum"))
                .hasSize(2)
                .allMatch(finding -> finding.getString("result").equals("warning")
                        && finding.getString("advice").contains("no maintenance"));
        assertThat(findings(report, "disk"))
                .extracting(finding -> finding.getString("subject"))
                .containsExactly("n1", "n2");
    }

    @Test
    void a_caller_without_permission_is_refused_by_every_member() throws IOException {
        var stranger = cluster.tokens()
                .sign(cluster.tokens()
                        .claims("stranger", TokenGroup.READER, Duration.ofHours(1))
                        .with("groups", List.of("others")));

        var ended = doctor(stranger);

        assertThat(ended.exitCode()).isEqualTo(4);
        assertThat(ended.out()).isEmpty();
        assertThat(ended.err())
                .startsWith("concord: no member could be examined: ")
                .contains("(forbidden, 403)");
    }
}
