package io.concord.core.doctor;

import static io.concord.core.doctor.Patient.NOW;
import static io.concord.core.doctor.Patient.changed;
import static io.concord.core.doctor.Patient.healthy;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.doctor.MemberFacts.Clocks;
import io.concord.core.doctor.MemberFacts.Member;
import io.concord.core.doctor.MemberFacts.Peer;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each check on both sides of its limits. */
class ExaminationTest {
    private static final Subject N3 = Subject.of("n3");

    private static Examination third(Consumer<Patient> change) {
        return new Examination(List.of(healthy("n1"), healthy("n2"), changed("n3", change)), StoreFacts.NONE);
    }

    private static Examination all(Consumer<Patient> change) {
        return new Examination(
                Patient.IDS.stream().map(id -> changed(id, change)).toList(), StoreFacts.NONE);
    }

    private static List<Finding> findings(Examination examination, Check check) {
        return examination.findings(List.of()).stream()
                .filter(finding -> finding.check() == check)
                .toList();
    }

    private static Finding finding(Examination examination, Check check, Subject subject) {
        return findings(examination, check).stream()
                .filter(finding -> finding.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    /** Asserts the worst verdict of a check for the changed member, and that the other members pass it. */
    private static void assertThird(Consumer<Patient> change, Check check, Verdict verdict) {
        var findings = findings(third(change), check);

        assertThat(findings.stream()
                        .filter(finding -> finding.subject().equals(N3))
                        .map(Finding::verdict)
                        .max(Verdict::compareTo))
                .contains(verdict);
        assertThat(findings)
                .filteredOn(finding -> !finding.subject().equals(N3))
                .allMatch(finding -> finding.verdict() == Verdict.OK);
    }

    @Test
    void healthy_members_pass_every_check_without_advice() {
        var findings = all(member -> {}).findings(List.of());

        assertThat(findings).allSatisfy(finding -> {
            assertThat(finding.verdict()).as("%s", finding).isEqualTo(Verdict.OK);
            assertThat(finding.advice()).isEmpty();
            assertThat(finding.measured().text()).isNotEmpty();
        });
        assertThat(findings.stream().map(Finding::check).distinct())
                .containsExactlyElementsOf(EnumSet.complementOf(EnumSet.of(
                        Check.PROTECTION,
                        Check.OPEN_LIBERTY,
                        Check.TOKEN,
                        Check.NAMESPACE,
                        Check.CLUSTER,
                        Check.PROCESS,
                        Check.PROGRESS)));
    }

    @Test
    void missing_protections_are_one_problem_that_names_them_all() {
        var findings =
                findings(third(member -> member.gaps = List.of("Add a bell.", "Add a feature.")), Check.PROTECTION);

        assertThat(findings)
                .containsExactly(Finding.problem(
                        Check.PROTECTION,
                        N3,
                        Measure.words("runs in a server that lacks 2 protections"),
                        "Add a bell. Add a feature."));
    }

    @ParameterizedTest
    @CsvSource({"-1,OK", "600,OK", "601,WARNING", "86401,PROBLEM"})
    void the_keys_of_the_provider_are_judged_by_their_age(long seconds, Verdict verdict) {
        assertThird(
                member -> member.keysReadAt = member.keysReadAt.minusSeconds(seconds), Check.PROVIDER_KEYS, verdict);
    }

    @ParameterizedTest
    @CsvSource({"150,OK", "149,WARNING", "50,WARNING", "49,PROBLEM", "-1,WARNING"})
    void a_disk_is_judged_by_its_free_share(long bytes, Verdict verdict) {
        assertThird(member -> member.freeBytes = bytes, Check.DISK, verdict);
    }

    @ParameterizedTest
    @CsvSource({"1073741824,OK", "1073741825,WARNING"})
    void a_large_log_is_a_warning(long bytes, Verdict verdict) {
        assertThird(member -> member.logBytes = bytes, Check.LOG, verdict);
    }

    @ParameterizedTest
    @CsvSource({"20,OK", "21,WARNING"})
    void a_large_store_may_have_a_log_of_twice_its_size(long gigabytes, Verdict verdict) {
        var examination = third(member -> {
            member.memoryBytes = 10L << 30;
            member.logBytes = gigabytes << 30;
        });

        assertThat(finding(examination, Check.LOG, N3).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"500,OK", "501,WARNING"})
    void a_half_empty_disk_is_a_warning_if_the_next_snapshot_may_not_fit(long bytes, Verdict verdict) {
        assertThird(
                member -> {
                    member.logBytes = 1L << 30;
                    member.memoryBytes = member.logBytes + bytes;
                },
                Check.DISK,
                verdict);
    }

    @Test
    void advice_names_the_endpoint_of_a_member_if_it_is_known() {
        Consumer<Patient> large = member -> member.logBytes = 2L << 30;
        var asked = large.andThen(member -> member.endpoint = Optional.of(URI.create("https://n3:9443")));

        assertThat(finding(third(asked), Check.LOG, N3).advice())
                .startsWith("'concord snapshot --endpoint https://n3:9443';");
        assertThat(finding(third(large), Check.LOG, N3).advice())
                .startsWith("'concord snapshot' with the --endpoint of n3;");
    }

    @ParameterizedTest
    @CsvSource({"100.0,OK", "100.1,WARNING", "1000.0,WARNING", "1000.1,PROBLEM"})
    void syncs_are_judged_by_their_99th_percentile(double millis, Verdict verdict) {
        assertThird(member -> member.syncP99Millis = millis, Check.FSYNC, verdict);
    }

    @ParameterizedTest
    @CsvSource({"1000.0,OK", "1000.1,WARNING"})
    void one_sync_longer_than_the_election_timeout_is_a_warning(double millis, Verdict verdict) {
        assertThird(member -> member.syncMaxMillis = millis, Check.FSYNC, verdict);
    }

    @Test
    void a_leader_with_a_slow_disk_should_hand_over() {
        var examination = all(member -> member.syncP99Millis = 200);

        assertThat(finding(examination, Check.FSYNC, Subject.of("n1")).advice()).contains("'concord leader move'");
        assertThat(finding(examination, Check.FSYNC, Subject.of("n2")).advice()).doesNotContain("leader move");
    }

    @ParameterizedTest
    @CsvSource({
        "2026-01-15T00:00:00Z,OK",
        "2026-01-14T23:59:59Z,WARNING",
        "2026-01-04T00:00:00Z,WARNING",
        "2026-01-03T23:59:59Z,PROBLEM",
        "2025-12-31T00:00:00Z,PROBLEM"
    })
    void each_certificate_is_judged_by_the_time_left(Instant end, Verdict verdict) {
        assertThird(member -> member.httpsEnd = Optional.of(end), Check.CERTIFICATE, verdict);
        assertThird(member -> member.clusterEnd = Optional.of(end), Check.CERTIFICATE, verdict);
    }

    @Test
    void an_unreadable_certificate_is_a_warning() {
        assertThird(member -> member.clusterEnd = Optional.empty(), Check.CERTIFICATE, Verdict.WARNING);
    }

    @Test
    void an_alarm_or_a_failure_is_a_problem() {
        assertThird(member -> member.alarm = Optional.of("the states differ"), Check.STATE, Verdict.PROBLEM);
        assertThird(member -> member.failure = Optional.of("disk failed"), Check.STATE, Verdict.PROBLEM);
    }

    @ParameterizedTest
    @CsvSource({"800,OK", "801,WARNING", "950,WARNING", "951,PROBLEM"})
    void memory_is_judged_by_the_share_that_the_store_uses(long bytes, Verdict verdict) {
        assertThird(member -> member.memoryBytes = bytes, Check.MEMORY, verdict);
    }

    @ParameterizedTest
    @CsvSource({"1000,OK", "1001,WARNING", "10000,WARNING", "10001,PROBLEM"})
    void a_member_is_judged_by_its_own_lag(long entries, Verdict verdict) {
        var behind = new Member("n3", true, false, true, Optional.of(entries), Optional.empty());

        assertThird(member -> member.members.put("n3", behind), Check.LAG, verdict);
    }

    @Test
    void an_unknown_lag_is_a_fault() {
        var unknown = new Member("n3", true, false, true, Optional.empty(), Optional.empty());

        assertThat(findings(third(member -> member.members.put("n3", unknown)), Check.LAG))
                .filteredOn(finding -> finding.fault().isPresent())
                .extracting(Finding::subject)
                .containsExactly(Subject.of("n3"));
    }

    @ParameterizedTest
    @CsvSource({"3,OK", "2,WARNING", "1,PROBLEM"})
    void a_majority_without_a_spare_member_is_a_warning(int reached, Verdict verdict) {
        var finding = finding(third(member -> member.reachableVoters = reached), Check.QUORUM, N3);

        assertThat(finding.verdict()).isEqualTo(verdict);
        assertThat(finding.measured().text()).isEqualTo(reached + " of 3 voters reached, 2 needed");
        assertThat(finding.advice().contains("no maintenance")).isEqualTo(reached == 2);
    }

    @Test
    void a_stopped_voter_that_lost_its_disk_still_counts() {
        var examination = third(member -> {
            member.members.put("n2", new Member("n2", false, false, false, Optional.empty(), Optional.empty()));
            member.reachableVoters = 2;
        });

        var finding = finding(examination, Check.QUORUM, N3);

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.measured().text()).isEqualTo("2 of 3 voters reached, 2 needed");
    }

    @ParameterizedTest
    @CsvSource({"100.0,OK", "100.1,WARNING", "500.0,WARNING", "500.1,PROBLEM"})
    void round_trips_are_judged_by_the_election_timeout(double millis, Verdict verdict) {
        var examination = third(member -> member.reaches("n1", millis, 0));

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
        "unknown-host,unknown name n1:7800,DNS",
        "'',no answer n1:7800,concord.cluster.members"
    })
    void the_state_of_its_port_explains_why_a_member_does_not_answer(String port, String measured, String advice) {
        var lost = new Peer("n1", "n1:7800", Optional.of(port), Optional.empty(), Optional.empty());
        var examination = third(member -> member.peers.put("n1", lost));

        var finding = finding(examination, Check.PORT, Subject.way("n3", "n1"));

        assertThat(finding.verdict()).isEqualTo(Verdict.PROBLEM);
        assertThat(finding.measured().text()).isEqualTo(measured);
        assertThat(finding.advice()).startsWith("member n1: ").contains(advice);
        assertThat(findings(examination, Check.ROUND_TRIP)).hasSize(5);
    }

    @ParameterizedTest
    @CsvSource({"0,OK", "500,OK", "501,WARNING", "-501,WARNING", "30000,WARNING", "30001,PROBLEM"})
    void a_clock_is_compared_with_the_median(long ahead, Verdict verdict) {
        Consumer<Patient> wrong = member -> member.clocks = new Clocks(0, ahead, 0);

        assertThird(wrong, Check.CLOCK, verdict);
        assertThat(third(wrong).clockHere().verdict()).isEqualTo(Verdict.OK);
    }

    @ParameterizedTest
    @CsvSource({"500,OK", "501,WARNING"})
    void the_clock_of_this_machine_is_wrong_if_all_members_agree(long ahead, Verdict verdict) {
        var examination = all(member -> member.clocks = new Clocks(0, ahead, 0));

        assertThat(examination.clockHere().verdict()).isEqualTo(verdict);
        assertThat(finding(examination, Check.CLOCK, N3).verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void a_slow_answer_makes_the_clock_offset_less_certain() {
        var clocks = Clocks.of(NOW, 800, NOW.plusMillis(1_300), NOW.plusMillis(1_300));

        assertThat(clocks).isEqualTo(new Clocks(800, 900, 400));
        assertThird(member -> member.clocks = clocks, Check.CLOCK, Verdict.OK);
    }

    @Test
    void the_round_trip_does_not_include_the_members_processing_time() {
        assertThat(Clocks.of(NOW, 1_010, NOW.plusMillis(5), NOW.plusMillis(1_005)))
                .isEqualTo(new Clocks(10, 0, 5));
    }

    @Test
    void a_silent_member_and_its_clock_are_known_from_the_others() {
        var examination = new Examination(
                List.of(changed("n1", member -> member.reaches("n3", 0.8, -60_000)), healthy("n2")), StoreFacts.NONE);

        assertThat(examination.unheard()).containsExactly("n3");
        assertThat(finding(examination, Check.CLOCK, N3).verdict()).isEqualTo(Verdict.PROBLEM);
    }

    @ParameterizedTest
    @CsvSource({"1000,OK", "1001,WARNING"})
    void a_slow_answer_is_a_warning(double elapsed, Verdict verdict) {
        assertThird(member -> member.clocks = Clocks.of(NOW, elapsed, NOW, NOW), Check.ANSWER, verdict);
    }

    @ParameterizedTest
    @CsvSource({"PT49H,2 d", "PT90M,1 h", "PT61S,1 min", "PT1.5S,1 s", "PT0.5S,500 ms"})
    void the_uptime_is_given_in_its_largest_unit(Duration uptime, String text) {
        assertThat(finding(third(member -> member.uptime = uptime), Check.ANSWER, N3)
                        .measured()
                        .text())
                .isEqualTo("0.0 ms, up " + text);
    }

    @Test
    void no_leader_or_several_leaders_are_a_problem() {
        var none = finding(all(member -> member.leader = Optional.empty()), Check.LEADER, Subject.CLUSTER);
        var two = finding(third(member -> member.leader = Optional.of("n3")), Check.LEADER, Subject.CLUSTER);
        var one = finding(all(member -> {}), Check.LEADER, Subject.CLUSTER);

        assertThat(none.verdict()).isEqualTo(Verdict.PROBLEM);
        assertThat(two.verdict()).isEqualTo(Verdict.PROBLEM);
        assertThat(two.measured().text()).isEqualTo("n1 in term 3 (n1, n2), n3 in term 3 (n3)");
        assertThat(one.measured().text()).isEqualTo("n1 in term 3");
    }

    @Test
    void a_member_without_a_vote_gets_advice_how_to_become_a_voter() {
        var learner = new Member("n3", false, false, true, Optional.of(0L), Optional.empty());

        var finding = finding(third(member -> member.members.put("n3", learner)), Check.VOTE, N3);

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.advice())
                .contains(
                        "to make it a voter, run 'concord member add n3'",
                        "Otherwise stop it; if it is a voter that lost its disk, first run 'concord member remove n3'");
    }

    /** An empty founder takes itself for a voter. */
    @ParameterizedTest
    @CsvSource({"false", "true"})
    void a_member_that_waits_for_its_vote_is_a_problem(boolean voter) {
        var replaced = new Member("n3", voter, true, true, Optional.of(0L), Optional.empty());

        var examination = third(member -> {
            member.members.put("n3", replaced);
            member.reachableVoters = 2;
        });

        assertThat(finding(examination, Check.VOTE, N3).verdict()).isEqualTo(Verdict.PROBLEM);
        assertThat(finding(examination, Check.VOTE, N3).advice()).contains("stop no other member", "member replace n3");
        assertThat(finding(examination, Check.QUORUM, N3).measured().text()).startsWith("2 of 3 voters");
    }

    @Test
    void different_versions_are_a_warning() {
        var finding = finding(third(member -> member.version = "1.1"), Check.VERSION, Subject.CLUSTER);

        assertThat(finding.verdict()).isEqualTo(Verdict.WARNING);
        assertThat(finding.measured().text()).isEqualTo("1.0 (n1, n2), 1.1 (n3); Java 17");
    }

    @Test
    void an_expiring_token_is_named_once_although_all_members_see_it() {
        var tokens = List.of(
                new ExpiringToken("shop", "t1", Patient.NOW.plus(Duration.ofDays(3))),
                new ExpiringToken("mail", "", Patient.NOW));

        assertThat(findings(all(member -> member.expiringTokens = tokens), Check.TOKEN))
                .allMatch(finding -> finding.verdict() == Verdict.WARNING)
                .map(finding -> finding.subject() + " " + finding.measured().text())
                .containsExactly(
                        "mail uses a token, which has expired at 2026-01-01T00:00:00Z",
                        "shop uses the token t1, which expires in 3 d, at 2026-01-04T00:00:00Z");
    }

    @Test
    void a_nearly_full_disk_and_a_learner_that_lags_are_only_advice() {
        var learner = new Member("n4", false, false, true, Optional.of(50_000L), Optional.empty());

        var findings = third(member -> {
                    member.freeBytes = 1;
                    member.members.put("n4", learner);
                })
                .findings(List.of());

        assertThat(findings)
                .filteredOn(finding -> finding.verdict() != Verdict.OK)
                .hasSize(3)
                .allMatch(finding -> finding.fault().isEmpty());
    }
}
