package io.concord.cli.doctor;

import static io.concord.cli.doctor.HealthyMembers.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cli.Concord;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import java.io.Writer;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests each check on both sides of its limits. */
class DoctorTest {
    private static final UnaryOperator<String> AS_IT_IS = UnaryOperator.identity();
    private static final Pattern COMMAND = Pattern.compile("'concord ([a-z][a-z -]*)");
    private static final CommandLine LINE =
            Concord.commandLine(Terminal.plain(Writer.nullWriter(), Writer.nullWriter()));

    private static List<Finding> findings(Examination examination, Check check) {
        return examination.findings().stream()
                .filter(finding -> finding.check() == check)
                .toList();
    }

    private static Finding finding(Examination examination, Check check, Subject subject) {
        return findings(examination, check).stream()
                .filter(finding -> finding.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    private static Examination third(UnaryOperator<String> status, UnaryOperator<String> diagnosis) {
        return HealthyMembers.with(HealthyMembers.member("n3", status, diagnosis, 0));
    }

    private static Examination silent(int exitCode) {
        return new Examination(
                List.of(HealthyMembers.member("n1"), HealthyMembers.member("n2")),
                List.of(new Examination.Silent(
                        URI.create("https://n3:9443"), exitCode, "no server listens at this address")));
    }

    @Test
    void healthy_members_pass_every_check_without_advice() {
        var findings = HealthyMembers.with(HealthyMembers.member("n3")).findings();

        assertThat(findings).allSatisfy(finding -> {
            assertThat(finding.verdict()).as("%s", finding).isEqualTo(Verdict.OK);
            assertThat(finding.advice()).isEmpty();
            assertThat(finding.measured().text()).isNotEmpty();
        });
        assertThat(findings.stream().map(Finding::check).distinct()).containsExactly(Check.values());
    }

    static Stream<Arguments> limitsOfTheDiagnosis() {
        return Stream.of(
                Arguments.of(Check.DISK, "\"freeBytes\":500", "\"freeBytes\":150", Verdict.OK),
                Arguments.of(Check.DISK, "\"freeBytes\":500", "\"freeBytes\":149", Verdict.WARNING),
                Arguments.of(Check.DISK, "\"freeBytes\":500", "\"freeBytes\":50", Verdict.WARNING),
                Arguments.of(Check.DISK, "\"freeBytes\":500", "\"freeBytes\":49", Verdict.PROBLEM),
                Arguments.of(Check.DISK, "\"freeBytes\":500", "\"freeBytes\":-1", Verdict.WARNING),
                Arguments.of(Check.LOG, "\"logBytes\":200", "\"logBytes\":1073741824", Verdict.OK),
                Arguments.of(Check.LOG, "\"logBytes\":200", "\"logBytes\":1073741825", Verdict.WARNING),
                Arguments.of(Check.FSYNC, "\"p99Millis\":4.0", "\"p99Millis\":100.0", Verdict.OK),
                Arguments.of(Check.FSYNC, "\"p99Millis\":4.0", "\"p99Millis\":100.1", Verdict.WARNING),
                Arguments.of(Check.FSYNC, "\"p99Millis\":4.0", "\"p99Millis\":1000.0", Verdict.WARNING),
                Arguments.of(Check.FSYNC, "\"p99Millis\":4.0", "\"p99Millis\":1000.1", Verdict.PROBLEM),
                Arguments.of(Check.FSYNC, "\"maxMillis\":9.0", "\"maxMillis\":1000.0", Verdict.OK),
                Arguments.of(Check.FSYNC, "\"maxMillis\":9.0", "\"maxMillis\":1000.1", Verdict.WARNING),
                Arguments.of(Check.CERTIFICATE, "2027-01-01T00:00:00Z", "2026-01-15T00:00:00Z", Verdict.OK),
                Arguments.of(Check.CERTIFICATE, "2027-01-01T00:00:00Z", "2026-01-14T23:59:59Z", Verdict.WARNING),
                Arguments.of(Check.CERTIFICATE, "2027-06-01T00:00:00Z", "2026-01-04T00:00:00Z", Verdict.WARNING),
                Arguments.of(Check.CERTIFICATE, "2027-06-01T00:00:00Z", "2026-01-03T23:59:59Z", Verdict.PROBLEM),
                Arguments.of(Check.CERTIFICATE, "2027-06-01T00:00:00Z", "2025-12-31T00:00:00Z", Verdict.PROBLEM),
                Arguments.of(Check.CERTIFICATE, ",\"endsAt\":\"2027-06-01T00:00:00Z\"", "", Verdict.WARNING),
                Arguments.of(Check.STATE, "\"java\":", "\"alarm\":\"the states differ\",\"java\":", Verdict.PROBLEM),
                Arguments.of(Check.STATE, "\"java\":", "\"failure\":\"disk failed\",\"java\":", Verdict.PROBLEM));
    }

    @ParameterizedTest
    @MethodSource("limitsOfTheDiagnosis")
    void a_member_is_judged_by_its_own_diagnosis(Check check, String from, String to, Verdict verdict) {
        var findings = findings(third(AS_IT_IS, change(from, to)), check).stream()
                .filter(finding -> finding.subject().equals(Subject.of("n3")))
                .map(Finding::verdict);

        assertThat(findings.max(Verdict::compareTo)).contains(verdict);
        assertThat(findings(third(AS_IT_IS, change(from, to)), check).stream()
                        .filter(finding -> !finding.subject().equals(Subject.of("n3"))))
                .allMatch(finding -> finding.verdict() == Verdict.OK);
    }

    @ParameterizedTest
    @CsvSource({"800,OK", "801,WARNING", "950,WARNING", "951,PROBLEM"})
    void memory_is_judged_by_the_share_that_the_store_uses(long bytes, Verdict verdict) {
        var examination = third(change("\"memoryBytes\":100", "\"memoryBytes\":" + bytes), AS_IT_IS);

        assertThat(finding(examination, Check.MEMORY, Subject.of("n3")).verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"1000,OK", "1001,WARNING", "10000,WARNING", "10001,PROBLEM"})
    void a_member_is_judged_by_its_own_lag(long entries, Verdict verdict) {
        var id =
                "\"id\":\"n3\",\"address\":\"n3:7800\",\"role\":\"follower\",\"voter\":true,\"reachable\":true,\"term\":3";
        var examination = third(change(id + ",\"lagEntries\":0", id + ",\"lagEntries\":" + entries), AS_IT_IS);

        assertThat(finding(examination, Check.LAG, Subject.of("n3")).verdict()).isEqualTo(verdict);
        assertThat(findings(third(change("\"lagEntries\":0,", ""), AS_IT_IS), Check.LAG))
                .extracting(Finding::subject)
                .containsExactly(Subject.of("n1"), Subject.of("n2"));
    }

    @ParameterizedTest
    @CsvSource({"3,OK", "2,WARNING", "1,PROBLEM"})
    void a_majority_without_a_spare_member_is_a_warning(int reached, Verdict verdict) {
        var examination = third(change("\"reachableVoters\":3", "\"reachableVoters\":" + reached), AS_IT_IS);

        var finding = finding(examination, Check.QUORUM, Subject.of("n3"));

        assertThat(finding.verdict()).isEqualTo(verdict);
        assertThat(finding.measured().text()).isEqualTo(reached + " of 3 voters reached, 2 needed");
        assertThat(finding.advice().contains("no maintenance")).isEqualTo(reached == 2);
    }

    @ParameterizedTest
    @CsvSource({"100.0,OK", "100.1,WARNING", "500.0,WARNING", "500.1,PROBLEM"})
    void round_trips_are_judged_by_the_election_timeout(String millis, Verdict verdict) {
        var way = "\"id\":\"n1\",\"address\":\"n1:7800\",\"port\":\"open\",\"roundTripMillis\":";
        var examination = third(AS_IT_IS, change(way + "0.8", way + millis));

        assertThat(finding(examination, Check.ROUND_TRIP, Subject.way("n3", "n1"))
                        .verdict())
                .isEqualTo(verdict);
        assertThat(findings(examination, Check.ROUND_TRIP)).hasSize(6);
    }

    @ParameterizedTest
    @CsvSource({
        "refused,nothing listens at n1:7800,start it",
        "silent,no answer at all from n1:7800,firewall",
        "open,'open, but the member does not answer at n1:7800',certificate",
        "unknown-host,unknown name n1:7800,DNS"
    })
    void the_state_of_its_port_explains_why_a_member_does_not_answer(String port, String measured, String advice) {
        var lost = change(
                "\"id\":\"n1\",\"address\":\"n1:7800\",\"port\":\"open\",\"roundTripMillis\":0.8,\"clockOffsetMillis\":0",
                "\"id\":\"n1\",\"address\":\"n1:7800\",\"port\":\"" + port + "\"");

        var finding = finding(third(AS_IT_IS, lost), Check.PORT, Subject.way("n3", "n1"));

        assertThat(finding.verdict()).isEqualTo(Verdict.PROBLEM);
        assertThat(finding.measured().text()).isEqualTo(measured);
        assertThat(finding.advice()).startsWith("member n1: ").contains(advice);
        assertThat(findings(third(AS_IT_IS, lost), Check.ROUND_TRIP)).hasSize(5);
    }

    @ParameterizedTest
    @CsvSource({"0,OK", "500,OK", "501,WARNING", "-501,WARNING", "30000,WARNING", "30001,PROBLEM"})
    void a_clock_is_compared_with_the_median(long ahead, Verdict verdict) {
        var clock = change(
                Long.toString(HealthyMembers.NOW.toEpochMilli()),
                Long.toString(HealthyMembers.NOW.plusMillis(ahead).toEpochMilli()));

        var examination = third(AS_IT_IS, clock);

        assertThat(finding(examination, Check.CLOCK, Subject.of("n3")).verdict())
                .isEqualTo(verdict);
        assertThat(finding(examination, Check.CLOCK, Subject.of("n1")).verdict())
                .isEqualTo(Verdict.OK);
        assertThat(finding(examination, Check.CLOCK, Subject.HERE).verdict()).isEqualTo(Verdict.OK);
    }

    @ParameterizedTest
    @CsvSource({"500,OK", "501,WARNING"})
    void the_clock_of_this_machine_is_wrong_if_all_members_agree(long ahead, Verdict verdict) {
        var clock = change(
                Long.toString(HealthyMembers.NOW.toEpochMilli()),
                Long.toString(HealthyMembers.NOW.plusMillis(ahead).toEpochMilli()));

        var examination = HealthyMembers.all(AS_IT_IS, clock);

        assertThat(finding(examination, Check.CLOCK, Subject.HERE).verdict()).isEqualTo(verdict);
        assertThat(finding(examination, Check.CLOCK, Subject.of("n3")).verdict())
                .isEqualTo(Verdict.OK);
    }

    @Test
    void a_slow_answer_makes_the_clock_offset_less_certain() {
        // Half of the round trip may be wrong.
        var clock = change(
                Long.toString(HealthyMembers.NOW.toEpochMilli()),
                Long.toString(HealthyMembers.NOW.plusMillis(900 + 400).toEpochMilli()));

        var examination = HealthyMembers.with(HealthyMembers.member("n3", AS_IT_IS, clock, 800));

        assertThat(MemberFacts.Clocks.of(
                        HealthyMembers.NOW,
                        800,
                        HealthyMembers.NOW.plusMillis(1_300),
                        HealthyMembers.NOW.plusMillis(1_300)))
                .isEqualTo(new MemberFacts.Clocks(800, 900, 400));
        assertThat(finding(examination, Check.CLOCK, Subject.of("n3")).verdict())
                .isEqualTo(Verdict.OK);
    }

    @Test
    void the_round_trip_does_not_include_the_members_processing_time() {
        assertThat(MemberFacts.Clocks.of(
                        HealthyMembers.NOW,
                        1_010,
                        HealthyMembers.NOW.plusMillis(5),
                        HealthyMembers.NOW.plusMillis(1_005)))
                .isEqualTo(new MemberFacts.Clocks(10, 0, 5));
    }

    @Test
    void the_clock_of_a_silent_member_is_known_from_the_others() {
        var late = change(
                "\"id\":\"n3\",\"address\":\"n3:7800\",\"port\":\"open\",\"roundTripMillis\":0.8,\"clockOffsetMillis\":0",
                "\"id\":\"n3\",\"address\":\"n3:7800\",\"port\":\"open\",\"roundTripMillis\":0.8,\"clockOffsetMillis\":-60000");
        var examination = new Examination(
                List.of(HealthyMembers.member("n1", AS_IT_IS, late, 0), HealthyMembers.member("n2")),
                List.of(new Examination.Silent(URI.create("https://n3:9443"), ExitCodes.REFUSED, "expired")));

        assertThat(finding(examination, Check.CLOCK, Subject.of("n3")).verdict())
                .isEqualTo(Verdict.PROBLEM);
    }

    @ParameterizedTest
    @CsvSource({"1000,OK", "1001,WARNING"})
    void a_slow_answer_is_a_warning(double elapsed, Verdict verdict) {
        var examination = HealthyMembers.with(HealthyMembers.member("n3", AS_IT_IS, AS_IT_IS, elapsed));

        assertThat(finding(examination, Check.ANSWER, Subject.of("n3")).verdict())
                .isEqualTo(verdict);
        assertThat(finding(examination, Check.ANSWER, Subject.of("n1"))
                        .measured()
                        .text())
                .isEqualTo("0.0 ms, up 2 d");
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
        var two = new Examination(List.of(HealthyMembers.member("n1"), HealthyMembers.member("n2")), List.of());

        var finding = finding(two, Check.ANSWER, Subject.of("n3"));

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.advice()).contains("--endpoint");
    }

    @Test
    void no_leader_or_several_leaders_are_a_problem() {
        var none = HealthyMembers.all(change(",\"leader\":\"n1\"", ""), AS_IT_IS);
        var two = third(change("\"leader\":\"n1\"", "\"leader\":\"n3\""), AS_IT_IS);

        assertThat(finding(none, Check.LEADER, Subject.CLUSTER).verdict()).isEqualTo(Verdict.PROBLEM);
        assertThat(finding(two, Check.LEADER, Subject.CLUSTER).verdict()).isEqualTo(Verdict.PROBLEM);
        assertThat(finding(two, Check.LEADER, Subject.CLUSTER).measured().text())
                .isEqualTo("n1 in term 3 (n1, n2), n3 in term 3 (n3)");
        assertThat(finding(HealthyMembers.with(HealthyMembers.member("n3")), Check.LEADER, Subject.CLUSTER)
                        .measured()
                        .text())
                .isEqualTo("n1 in term 3");
    }

    @Test
    void a_member_without_a_vote_gets_advice_how_to_become_a_voter() {
        var id = "\"id\":\"n3\",\"address\":\"n3:7800\",\"role\":\"";
        var learner = change(id + "follower\",\"voter\":true", id + "learner\",\"voter\":false");

        var finding = finding(third(learner, AS_IT_IS), Check.VOTE, Subject.of("n3"));

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.advice())
                .contains(
                        "to make it a voter, run 'concord member add n3'",
                        "Otherwise stop it; if it is a voter that lost its disk, first run 'concord member remove n3'");
    }

    @Test
    void a_stopped_voter_that_lost_its_disk_still_counts() {
        var id = "\"id\":\"n2\",\"address\":\"n2:7800\",\"role\":\"";
        var gone = change(
                        id + "follower\",\"voter\":true,\"reachable\":true",
                        id + "learner\",\"voter\":false,\"reachable\":false")
                .andThen(change("\"reachableVoters\":3", "\"reachableVoters\":2"));

        var finding = finding(third(gone::apply, AS_IT_IS), Check.QUORUM, Subject.of("n3"));

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.measured().text()).isEqualTo("2 of 3 voters reached, 2 needed");
    }

    @Test
    void different_versions_are_a_warning() {
        var finding = finding(
                third(change("\"version\":\"1.0\"", "\"version\":\"1.1\""), AS_IT_IS), Check.VERSION, Subject.CLUSTER);

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.measured().text()).isEqualTo("1.0 (n1, n2), 1.1 (n3); Java 17");
    }

    @Test
    void a_leader_with_a_slow_disk_should_hand_over() {
        var slow = change("\"p99Millis\":4.0", "\"p99Millis\":200.0");
        var examination = HealthyMembers.all(AS_IT_IS, slow);

        assertThat(finding(examination, Check.FSYNC, Subject.of("n1")).advice()).contains("'concord leader move'");
        assertThat(finding(examination, Check.FSYNC, Subject.of("n2")).advice()).doesNotContain("leader move");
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
                        .andThen(change("\"java\":", "\"alarm\":\"differ\",\"java\":"))::apply);
        var examinations = Stream.concat(
                Stream.of(
                        broken,
                        HealthyMembers.all(change(",\"leader\":\"n1\"", ""), AS_IT_IS),
                        third(change("\"leader\":\"n1\"", "\"leader\":\"n3\""), AS_IT_IS),
                        third(change("\"reachableVoters\":3", "\"reachableVoters\":2"), AS_IT_IS),
                        third(change("\"version\":\"1.0\"", "\"version\":\"1.1\""), AS_IT_IS),
                        third(AS_IT_IS, change("\"java\":", "\"failure\":\"disk\",\"java\":")),
                        third(AS_IT_IS, change(",\"roundTripMillis\":0.8,\"clockOffsetMillis\":0", "")),
                        third(
                                AS_IT_IS,
                                change(
                                        Long.toString(HealthyMembers.NOW.toEpochMilli()),
                                        Long.toString(HealthyMembers.NOW
                                                .plusSeconds(99)
                                                .toEpochMilli()))),
                        HealthyMembers.with(HealthyMembers.member("n3", AS_IT_IS, AS_IT_IS, 9_999)),
                        new Examination(List.of(HealthyMembers.member("n1")), List.of())),
                Stream.of(ExitCodes.UNAVAILABLE, ExitCodes.REFUSED, ExitCodes.NOT_FOUND, ExitCodes.FAILED)
                        .map(DoctorTest::silent));
        return examinations
                .flatMap(examination -> examination.findings().stream())
                .filter(finding -> finding.check() == check && finding.verdict() != Verdict.OK)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Check.class)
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
