package io.concord.cli.doctor;

import static io.concord.cli.doctor.HealthyMembers.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cli.Concord;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import io.concord.core.doctor.Check;
import io.concord.core.doctor.Finding;
import io.concord.core.doctor.StoreFacts;
import io.concord.core.doctor.Subject;
import io.concord.core.doctor.Verdict;
import java.io.Writer;
import java.net.URI;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The findings that the command makes of the answers of the endpoints. The core tests the limits of the checks. */
class DoctorTest {
    private static final UnaryOperator<String> AS_IT_IS = UnaryOperator.identity();
    private static final Pattern COMMAND = Pattern.compile("'concord ([a-z][a-z -]*)");
    private static final CommandLine LINE =
            Concord.commandLine(Terminal.plain(Writer.nullWriter(), Writer.nullWriter()));

    private static List<Finding> findings(Answers answers, Check check) {
        return answers.findings().stream()
                .filter(finding -> finding.check() == check)
                .toList();
    }

    private static Finding finding(Answers answers, Check check, Subject subject) {
        return findings(answers, check).stream()
                .filter(finding -> finding.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    private static Answers third(UnaryOperator<String> status, UnaryOperator<String> diagnosis) {
        return HealthyMembers.with(HealthyMembers.member("n3", status, diagnosis, 0));
    }

    private static Answers silent(int exitCode) {
        return new Answers(
                List.of(HealthyMembers.member("n1"), HealthyMembers.member("n2")),
                List.of(new Answers.Silent(
                        URI.create("https://n3:9443"), exitCode, "no server listens at this address")),
                StoreFacts.NONE);
    }

    @Test
    void healthy_members_pass_every_check_without_advice() {
        var findings = HealthyMembers.with(HealthyMembers.member("n3")).findings();

        assertThat(findings).allSatisfy(finding -> {
            assertThat(finding.verdict()).as("%s", finding).isEqualTo(Verdict.OK);
            assertThat(finding.advice()).isEmpty();
            assertThat(finding.measured().text()).isNotEmpty();
        });
        assertThat(findings.stream().map(Finding::check).distinct())
                .containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(
                        Check.PROTECTION,
                        Check.OPEN_LIBERTY,
                        Check.NAMESPACE,
                        Check.TOKEN,
                        Check.CLUSTER,
                        Check.PROCESS,
                        Check.PROGRESS)));
    }

    @Test
    void lost_aids_are_one_warning_that_says_what_is_lost() {
        var answers = third(
                AS_IT_IS,
                HealthyMembers.change("\"peers\"", "\"lostAids\":[\"No limits.\",\"No sockets.\"],\"peers\""));

        assertThat(findings(answers, Check.OPEN_LIBERTY)).singleElement().satisfies(finding -> {
            assertThat(finding.subject()).isEqualTo(Subject.of("n3"));
            assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
            assertThat(finding.fault()).isEmpty();
            assertThat(finding.measured().text()).isEqualTo("runs without 2 aids");
            assertThat(finding.advice()).startsWith("No limits. No sockets.");
        });
    }

    @Test
    void the_facts_of_a_member_are_read_from_its_answers() {
        var findings = third(AS_IT_IS, AS_IT_IS).findings().stream()
                .filter(finding -> finding.subject().name().equals("n3"))
                .map(finding -> finding.measured().text());

        assertThat(findings)
                .containsExactly(
                        "0.0 ms, up 2 d",
                        "3 of 3 voters reached, 2 needed",
                        "is a voter",
                        "0 entries",
                        "well",
                        "open n1:7800",
                        "open n2:7800",
                        "0.8 ms",
                        "0.8 ms",
                        "0.0 ms from the members' median",
                        "p99 4.0 ms (p50 1.0, max 9; 1024 in 8 min)",
                        "50.0 % free, 0.0 MiB",
                        "0.0 MiB",
                        "10.0 % of 0.0 MiB",
                        "https 365.0 days left",
                        "cluster 516.0 days left",
                        "read 0 ms ago");
    }

    @Test
    void the_clock_of_this_machine_is_checked_too() {
        var ahead = change(
                Long.toString(HealthyMembers.NOW.toEpochMilli()),
                Long.toString(HealthyMembers.NOW.plusMillis(501).toEpochMilli()));

        assertThat(finding(HealthyMembers.all(AS_IT_IS, ahead), Check.CLOCK, Subject.HERE)
                        .verdict())
                .isEqualTo(Verdict.WARNING);
    }

    @Test
    void a_silent_endpoint_is_one_problem_and_not_also_reported_by_member_id() {
        var findings = findings(silent(ExitCodes.UNAVAILABLE), Check.ANSWER);

        assertThat(findings).extracting(Finding::verdict).containsExactly(Verdict.OK, Verdict.OK, Verdict.PROBLEM);
        assertThat(findings.get(2).subject()).isEqualTo(Subject.of("https://n3:9443"));
        assertThat(findings.get(2).measured().text()).isEqualTo("no server listens at this address");
    }

    @Test
    void a_member_without_an_endpoint_is_reported() {
        var two = new Answers(
                List.of(HealthyMembers.member("n1"), HealthyMembers.member("n2")), List.of(), StoreFacts.NONE);

        var finding = finding(two, Check.ANSWER, Subject.of("n3"));

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.advice()).contains("--endpoint");
    }

    private static UnaryOperator<String> withFault(String check) {
        return HealthyMembers.change(
                "\"members\"",
                "\"faults\":[{\"check\":\"" + check
                        + "\",\"subject\":\"n3\",\"severity\":\"degraded\",\"text\":\"x\"}],\"members\"");
    }

    /** Returns findings that are not OK, with every kind of advice that the check can give. */
    private static List<Finding> unwell(Check check) {
        var broken = HealthyMembers.all(
                change("\"voter\":true", "\"voter\":false")
                        .andThen(change("\"memoryBytes\":100", "\"memoryBytes\":1000"))
                        .andThen(change("\"lagEntries\":0", "\"lagEntries\":99999"))
                        .andThen(change("\"reachableVoters\":3", "\"reachableVoters\":1"))::apply,
                change("\"freeBytes\":500", "\"freeBytes\":1")
                        .andThen(change("\"logBytes\":200", "\"logBytes\":9999999999"))
                        .andThen(change("\"p99Millis\":4.0", "\"p99Millis\":9999.0"))
                        .andThen(change("\"roundTripMillis\":0.8", "\"roundTripMillis\":999.0"))
                        .andThen(change("2027-01-01", "2026-01-02"))
                        .andThen(change("ReadAt\":" + HealthyMembers.NOW.toEpochMilli(), "ReadAt\":0"))
                        .andThen(change("\"java\":", "\"alarm\":\"differ\",\"java\":"))::apply);
        var cases = Stream.concat(
                Stream.of(
                        broken,
                        HealthyMembers.all(change(",\"leader\":\"n1\"", ""), AS_IT_IS),
                        third(change("\"leader\":\"n1\"", "\"leader\":\"n3\""), AS_IT_IS),
                        third(change("\"reachableVoters\":3", "\"reachableVoters\":2"), AS_IT_IS),
                        third(change("\"version\":\"1.0\"", "\"version\":\"1.1\""), AS_IT_IS),
                        third(AS_IT_IS, change("\"java\":", "\"failure\":\"disk\",\"java\":")),
                        third(AS_IT_IS, change("\"java\":", "\"gaps\":[\"Add a bell.\"],\"java\":")),
                        third(AS_IT_IS, change("\"java\":", "\"lostAids\":[\"Add a proxy.\"],\"java\":")),
                        third(AS_IT_IS, change(",\"roundTripMillis\":0.8,\"clockOffsetMillis\":0", "")),
                        third(
                                AS_IT_IS,
                                change(
                                        Long.toString(HealthyMembers.NOW.toEpochMilli()),
                                        Long.toString(HealthyMembers.NOW
                                                .plusSeconds(99)
                                                .toEpochMilli()))),
                        third(
                                AS_IT_IS,
                                body -> body.replace(
                                        "\"peers\":",
                                        "\"expiringTokens\":[{\"application\":\"shop\",\"id\":\"t1\","
                                                + "\"endsAt\":\"2027-01-01T00:00:00Z\"}],\"peers\":")),
                        HealthyMembers.with(HealthyMembers.member("n3", AS_IT_IS, AS_IT_IS, 9_999)),
                        third(withFault("process"), AS_IT_IS),
                        third(withFault("progress"), AS_IT_IS),
                        HealthyMembers.all(
                                status -> status.replaceFirst("\"node\":(\"n.\")", "$0,\"clusterId\":$1"), AS_IT_IS),
                        new Answers(List.of(HealthyMembers.member("n1")), List.of(), StoreFacts.NONE)),
                Stream.of(ExitCodes.UNAVAILABLE, ExitCodes.REFUSED, ExitCodes.NOT_FOUND, ExitCodes.FAILED)
                        .map(DoctorTest::silent));
        return cases.flatMap(answers -> answers.findings().stream())
                .filter(finding -> finding.check() == check && finding.verdict() != Verdict.OK)
                .toList();
    }

    /** The server words the advice for namespaces: see {@link NamespaceFindingsTest}. */
    @ParameterizedTest
    @EnumSource(value = Check.class, mode = EnumSource.Mode.EXCLUDE, names = "NAMESPACE")
    void every_warning_and_problem_has_advice_that_names_existing_commands(Check check) {
        var findings = unwell(check);

        assertThat(findings).isNotEmpty().noneMatch(finding -> finding.advice().isEmpty());
        for (var finding : findings) {
            for (var match : COMMAND.matcher(finding.advice()).results().toList()) {
                var command = LINE;
                for (var word : match.group(1).split(" ", -1)) {
                    if (word.startsWith("-") || command.getSubcommands().isEmpty()) {
                        break;
                    }
                    command = Objects.requireNonNull(
                            command.getSubcommands().get(word), () -> "no '" + word + "' in " + match.group());
                }
                assertThat(command.getSubcommands()).as(match.group()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"receivedAt\":\"x\"}"})
    void an_answer_that_is_no_diagnosis_is_refused(String body) {
        assertThatThrownBy(() -> HealthyMembers.member("n1", AS_IT_IS, any -> body, 0))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("https://n1:9443 did not answer in the format of this Concord version");
    }
}
