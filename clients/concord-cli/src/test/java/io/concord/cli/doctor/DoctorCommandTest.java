package io.concord.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import io.concord.cli.remote.FakeEndpoints;
import io.concord.core.doctor.Check;
import io.concord.core.protocol.Routes;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Output and exit code of {@code concord doctor}. */
class DoctorCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final FakeEndpoints endpoints = new FakeEndpoints();

    @AfterEach
    void stop() {
        endpoints.close();
    }

    private String server(int status, String ofStatus, String ofDiagnosis) throws IOException {
        return endpoints
                .open(exchange -> {
                    // The current time, so that the clocks agree.
                    var now = Long.toString(Instant.now().toEpochMilli());
                    var text = exchange.getRequestURI().getPath().equals(Routes.CLUSTER_STATUS)
                            ? ofStatus
                            : ofDiagnosis
                                    .replace(Long.toString(HealthyMembers.NOW.toEpochMilli()), now)
                                    .replace("2027-", "2999-");
                    FakeEndpoints.answer(exchange, status, text);
                })
                .toString();
    }

    private String well(String id) throws IOException {
        return server(200, HealthyMembers.status(id), HealthyMembers.diagnosis(id));
    }

    private static String problem(String code, String effect) {
        return "{\"code\":\"" + code + "\",\"effect\":\"" + effect + "\",\"detail\":\"no\"}";
    }

    private int run(List<String> endpoints, String... more) {
        var arguments = new ArrayList<>(List.of("doctor", "--token", "t", "--endpoint", String.join(",", endpoints)));
        arguments.addAll(List.of(more));
        return Concord.commandLine(Terminal.plain(out, err)).execute(arguments.toArray(String[]::new));
    }

    @Test
    void healthy_members_take_one_line_for_each_check() throws IOException {
        int code = run(List.of(well("n3"), well("n1"), well("n2"), well("n1")));

        assertThat(code).as(out + "" + err).isZero();
        assertThat(out.toString().lines().map(line -> line.split(" +", -1)[0]))
                .hasSize(EnumSet.complementOf(EnumSet.of(
                                        Check.PROTECTION,
                                        Check.OPEN_LIBERTY,
                                        Check.NAMESPACE,
                                        Check.TOKEN,
                                        Check.CLUSTER,
                                        Check.PROCESS,
                                        Check.PROGRESS))
                                .size()
                        + 3)
                .startsWith("RESULT", "ok")
                .endsWith("", "all");
        assertThat(out.toString())
                .containsPattern("ok +disk +n1 50.0 % free, 0.0 MiB; n2 50.0 % .*; n3 50.0 %")
                .containsPattern("ok +round-trip +n1 to n2 0.8 ms; n1 to n3 0.8 ms; n2 to n1 ")
                .doesNotContain("problem", "warning");
    }

    @Test
    void an_open_liberty_with_advisories_gets_a_note_that_changes_no_result() throws IOException {
        var members = List.of(on("n1", "26.0.0.5"), on("n2", "26.0.0.5"), on("n3", "26.0.0.11"));

        assertThat(run(members)).as(out + "" + err).isZero();
        assertThat(out.toString().lines().filter(line -> line.startsWith("note")))
                .singleElement()
                .asString()
                .contains("Open Liberty 26.0.0.5 of n1, n2 has known vulnerabilities", "SECURITY.md");
        assertThat(out.toString().lines()).endsWith("all checks passed");

        out.getBuffer().setLength(0);
        assertThat(run(members, "--output", "json")).isZero();
        assertThat(HealthyMembers.json(out.toString()).getJsonArray("notes")).hasSize(1);
    }

    @Test
    void a_later_or_unknown_open_liberty_gets_no_note() throws IOException {
        assertThat(run(List.of(on("n1", "27.0.0.1-beta"), on("n2", "unknown"), well("n3"))))
                .isZero();

        assertThat(out.toString()).doesNotContain("note");
    }

    @Test
    void the_security_policy_names_the_same_version_and_23_whole_ids() throws IOException {
        var policy = Files.readString(Path.of("../../SECURITY.md"));

        assertThat(policy).contains("at least " + Advisories.MENDED, "a version before " + Advisories.MENDED);
        assertThat(Pattern.compile("CVE-\\d{4}-\\d+").matcher(policy).results()).hasSizeGreaterThanOrEqualTo(23);
    }

    private String on(String id, String openLiberty) throws IOException {
        var hosted = "\"openLiberty\":\"" + openLiberty + "\",\"peers\":";
        return server(
                200, HealthyMembers.status(id), HealthyMembers.diagnosis(id).replace("\"peers\":", hosted));
    }

    @Test
    void a_missing_protection_is_a_problem_with_the_line_to_add() throws IOException {
        var exposed = server(
                200,
                HealthyMembers.status("n3"),
                HealthyMembers.diagnosis("n3").replace("\"peers\":", "\"gaps\":[\"Add <bell/>.\"],\"peers\":"));

        int code = run(List.of(well("n1"), well("n2"), exposed));

        assertThat(code).isEqualTo(ExitCodes.CHECK_FAILED);
        assertThat(out.toString())
                .containsPattern("problem +protection +n3 runs in a server that lacks 1 protection")
                .contains("protection of n3: Add <bell/>.");
    }

    @Test
    void a_member_that_is_down_is_reported_last_and_the_others_are_examined() throws IOException {
        var gone = FakeEndpoints.closedPort().toString();

        int code = run(List.of(well("n1"), gone, well("n2")));

        assertThat(code).isEqualTo(ExitCodes.CHECK_FAILED);
        var lines = out.toString().lines().toList();
        assertThat(lines.get(lines.size() - 1)).isEqualTo("problems: 1, warnings: 0");
        assertThat(lines.get(lines.size() - 2)).startsWith("answer of " + gone + ": if the node is down, start it");
        assertThat(out.toString()).containsPattern("problem +answer +" + gone + " no server listens at this address");
    }

    @Test
    void json_output_contains_every_finding_with_number_and_unit() throws IOException {
        var late = server(
                200,
                HealthyMembers.status("n3"),
                HealthyMembers.diagnosis("n3").replace("\"freeBytes\":500", "\"freeBytes\":100"));

        int code = run(List.of(well("n1"), well("n2"), late), "--output", "json");

        assertThat(code).isEqualTo(ExitCodes.CHECK_FAILED);
        var report = HealthyMembers.json(out.toString());
        assertThat(report.getString("result")).isEqualTo("warning");
        assertThat(report.getInt("warnings")).isEqualTo(1);
        assertThat(report.getInt("problems")).isZero();
        var findings = report.getJsonArray("findings").getValuesAs(JsonObject.class);
        var disk = findings.stream()
                .filter(finding -> finding.getString("check").equals("disk")
                        && finding.getString("subject").equals("n3"))
                .findFirst()
                .orElseThrow();
        assertThat(disk.getString("result")).isEqualTo("warning");
        assertThat(disk.getJsonNumber("value").doubleValue()).isEqualTo(10.0);
        assertThat(disk.getString("unit")).isEqualTo("%");
        assertThat(disk.getString("advice")).contains("concord snapshot --endpoint http://127.0.0.1:");
        var way = findings.stream()
                .filter(finding -> finding.getString("check").equals("round-trip"))
                .findFirst()
                .orElseThrow();
        assertThat(way.getString("peer")).isEqualTo("n2");
        assertThat(way.containsKey("advice")).isFalse();
    }

    @Test
    void control_characters_in_a_members_answer_are_not_printed() throws IOException {
        var alarmed = server(
                200,
                HealthyMembers.status("n1"),
                HealthyMembers.diagnosis("n1").replace("\"java\":", "\"alarm\":\"\\u001b[2J\",\"java\":"));

        assertThat(run(List.of(alarmed))).isEqualTo(ExitCodes.CHECK_FAILED);
        assertThat(out.toString()).doesNotContain("\u001b").contains("[2J");
    }

    @Test
    void the_exit_code_tells_why_no_member_could_be_examined() throws IOException {
        var forbidden = problem("forbidden", "refused");
        var refusing = server(403, forbidden, forbidden);

        assertThat(run(List.of(
                        FakeEndpoints.closedPort().toString(),
                        FakeEndpoints.closedPort().toString())))
                .isEqualTo(ExitCodes.UNAVAILABLE);
        assertThat(run(List.of(refusing))).isEqualTo(ExitCodes.REFUSED);
        assertThat(run(List.of(refusing, FakeEndpoints.closedPort().toString())))
                .isEqualTo(ExitCodes.UNAVAILABLE);
        assertThat(out.toString()).isEmpty();
        assertThat(err.toString())
                .contains(
                        "no member could be examined",
                        "no server listens at this address",
                        refusing + ": no (forbidden, 403)");
    }

    @Test
    void a_member_without_the_diagnosis_endpoint_is_reported() throws IOException {
        var old = server(404, problem("not-found", "refused"), problem("not-found", "refused"));

        assertThat(run(List.of(well("n1"), old, well("n2")))).isEqualTo(ExitCodes.CHECK_FAILED);
        assertThat(out.toString()).contains("this is another server, or a version of Concord without this check");
    }

    @Test
    void memory_of_evictable_caches_is_no_problem() throws IOException {
        var filled = server(
                200,
                HealthyMembers.status("n1").replace("\"memoryBytes\":100", "\"memoryBytes\":960"),
                HealthyMembers.diagnosis("n1")
                        .replace("\"peers\":", "\"store\":{\"evictableBytes\":700,\"namespaces\":[]},\"peers\":"));

        assertThat(run(List.of(filled, well("n2"), well("n3")))).isZero();
        assertThat(out.toString()).containsPattern("ok +memory +n1 26.0 % .* of evictable caches");
    }

    @Test
    void an_old_machine_beside_its_replacement_is_named() throws IOException {
        var old = HealthyMembers.status("n3")
                .replace(
                        "\"n3:7800\",\"role\":\"follower\",\"voter\":true",
                        "\"old:7800\",\"voter\":false,\"awaitsVote\":true");

        assertThat(run(List.of(well("n1"), well("n2"), server(200, old, HealthyMembers.diagnosis("n3")), well("n3"))))
                .isEqualTo(ExitCodes.CHECK_FAILED);

        assertThat(out.toString())
                .contains("second process", "n3:7800 and old:7800")
                .doesNotContain("member replace");
    }
}
