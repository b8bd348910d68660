package io.concord.cli.members;

import static io.concord.cli.members.ScriptedNodes.CONFLICT;
import static io.concord.cli.members.ScriptedNodes.DONE;
import static io.concord.cli.members.ScriptedNodes.FORBIDDEN;
import static io.concord.cli.members.ScriptedNodes.LOST;
import static io.concord.cli.members.ScriptedNodes.NOT_LEADING;
import static io.concord.cli.members.ScriptedNodes.NO_VOTER;
import static io.concord.cli.members.ScriptedNodes.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.members.ScriptedNodes.Answer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Changes the membership while nodes are down and answers are lost. */
class MemberCommandTest {
    private static final String CAUGHT_UP = "{\"id\":\"n4\",\"voter\":false,\"reachable\":true,\"lagEntries\":0}";
    private static final String BEHIND = "{\"id\":\"n4\",\"voter\":false,\"reachable\":true,\"lagEntries\":5000}";

    private final ScriptedNodes nodes = new ScriptedNodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void a_promotion_with_a_lost_answer_succeeds_when_the_status_shows_the_vote() {
        var promoted = nodes.node("n1", List.of(status("n1", "n1", CAUGHT_UP.replace("false", "true"))), List.of(LOST));

        assertThat(nodes.concord("member promote n4", promoted))
                .as(nodes.err.toString())
                .isZero();

        assertThat(nodes.asked("POST")).isEqualTo("n1 POST /v1/cluster/members/n4/promote");
    }

    @Test
    void the_reason_confirms_a_change_whatever_the_words_are() {
        var voter = List.of(status("n1", "n1", CAUGHT_UP.replace("false", "true")));
        var removed = nodes.node("n1", voter, List.of(LOST, CONFLICT.because("not-a-voter")));
        var replaced = nodes.node("n1", voter, List.of(CONFLICT.because("already-a-voter")));

        assertThat(nodes.concord("member remove n4", removed)).isZero();
        assertThat(nodes.concord("member replace n4 --wait 5s", replaced)).isZero();
    }

    /** In the status, a voter that lost its disk has no vote, but it still counts. */
    @Test
    void a_removal_with_a_lost_answer_succeeds_when_the_leader_confirms_it() {
        var status = List.of(status("n1", "n1", CAUGHT_UP));
        var before = nodes.node("n1", status, List.of(LOST, CONFLICT, NO_VOTER));
        var again = nodes.node("n2", status, List.of(LOST, DONE));
        var never = nodes.node("n3", status, List.of(LOST, CONFLICT));

        assertThat(nodes.concord("member remove n4", before))
                .as(nodes.err.toString())
                .isZero();
        assertThat(nodes.concord("member remove n4", again))
                .as(nodes.err.toString())
                .isZero();
        assertThat(nodes.concord("member remove n4 --timeout 1s", never)).isEqualTo(6);

        assertThat(nodes.heard.stream().filter(line -> line.startsWith("n1 DELETE")))
                .hasSize(3);
        assertThat(nodes.heard.stream().filter(line -> line.startsWith("n2 DELETE")))
                .hasSize(2);
        assertThat(nodes.err.toString()).contains("the request may have been carried out", "run the command again");
    }

    @Test
    void a_lost_change_is_sent_again() {
        var node = nodes.node("n1", List.of(status("n1", "n1", CAUGHT_UP)), List.of(LOST, DONE));

        assertThat(nodes.concord("member promote n4", node))
                .as(nodes.err.toString())
                .isZero();
    }

    @Test
    void a_change_that_cannot_be_confirmed_is_indeterminate() {
        var node = nodes.node("n1", List.of(status("n1", "n1", CAUGHT_UP)), List.of(LOST));

        assertThat(nodes.concord("member promote n4 --timeout 1s", node)).isEqualTo(6);

        assertThat(nodes.err.toString())
                .contains("the request may have been carried out", "'concord members' shows whether it has its vote");
    }

    @Test
    void an_unknown_member_has_another_exit_code_than_a_refused_change() {
        var node = nodes.node("n1", List.of(status("n1", "n1", CAUGHT_UP)), List.of(CONFLICT));

        assertThat(nodes.concord("member remove nobody", node)).isEqualTo(7);
        assertThat(nodes.concord("member promote nobody", node)).isEqualTo(7);
        assertThat(nodes.concord("member remove n4", node)).isEqualTo(4);

        assertThat(nodes.err.toString()).contains("there is no member 'nobody'; members are n4");
    }

    @Test
    void a_change_is_sent_to_the_leader() {
        var follower = nodes.node("n1", List.of(status("n1", "n2")), List.of(NOT_LEADING));
        var leader = nodes.node("n2", List.of(status("n2", "n2")), List.of(DONE));

        assertThat(nodes.concord("member remove n3", follower, leader))
                .as(nodes.err.toString())
                .isZero();

        assertThat(nodes.asked("DELETE"))
                .isEqualTo("n1 DELETE /v1/cluster/members/n3; n2 DELETE /v1/cluster/members/n3");
    }

    @Test
    void adding_a_member_waits_until_it_is_up_to_date_and_other_changes_are_done() {
        var node = nodes.node(
                "n1",
                List.of(status("n1", "n1"), status("n1", "n1", BEHIND), status("n1", "n1", CAUGHT_UP)),
                List.of(CONFLICT, DONE));

        assertThat(nodes.concord("member add n4", node))
                .as(nodes.err.toString())
                .isZero();

        assertThat(nodes.err.toString().lines().map(line -> line.replaceFirst(" \\(waited \\d+ s of 600 s\\)$", "")))
                .containsExactly(
                        "member 'n4' has not joined: start it with the cluster's settings and certificates, and an empty"
                                + " data directory",
                        "member 'n4' is 5000 entries behind",
                        "member 'n4' cannot get its vote yet: not now (conflict, 409)");
        assertThat(nodes.out).hasToString("member 'n4' is a voter" + System.lineSeparator());
    }

    @Test
    void a_replacement_succeeds_if_the_member_has_its_vote_already() {
        var node = nodes.node(
                "n1",
                List.of(status("n1", "n1", CAUGHT_UP.replace("false", "true"))),
                List.of(CONFLICT, ScriptedNodes.VOTER_ALREADY));

        assertThat(nodes.concord("member replace n4", node)).isZero();

        assertThat(nodes.err.toString()).contains("cannot get its vote yet");
        assertThat(nodes.out).hasToString("member 'n4' is a voter" + System.lineSeparator());
    }

    @Test
    void json_output_contains_only_the_id_and_the_vote() {
        var node = nodes.node("n1", List.of(status("n1", "n1"), status("n1", "n1", CAUGHT_UP)), List.of(DONE));

        for (var change : List.of("add", "replace", "promote", "remove")) {
            assertThat(nodes.concord("member " + change + " n4 --output json", node))
                    .as(nodes.err.toString())
                    .isZero();
        }

        assertThat(nodes.out.toString().lines())
                .containsExactly(
                        "{\"id\":\"n4\",\"voter\":true}",
                        "{\"id\":\"n4\",\"voter\":true}",
                        "{\"id\":\"n4\",\"voter\":true}",
                        "{\"id\":\"n4\",\"voter\":false}");
    }

    @Test
    void the_wait_grows_with_the_store_unless_it_is_given() {
        var large = new Answer(
                200, status("n1", "n1", BEHIND).body().replace("\"term\"", "\"memoryBytes\":14000000000,\"term\""));
        var statuses = List.of(large, status("n1", "n1", CAUGHT_UP));

        assertThat(nodes.concord("member add n4", nodes.node("n1", statuses, List.of(DONE))))
                .isZero();
        assertThat(nodes.concord("member add n4 --wait 10m", nodes.node("n1", statuses, List.of(DONE))))
                .isZero();

        assertThat(nodes.err.toString()).containsSubsequence("of 2280 s)", "of 600 s)");
    }

    @Test
    void adding_a_member_does_not_wait_after_a_final_refusal() {
        var forbidding = nodes.node("n1", List.of(status("n1", "n1", CAUGHT_UP)), List.of(FORBIDDEN));
        var voter = CAUGHT_UP.replace("false", "true");
        var refusing = nodes.node("n1", List.of(status("n1", "n1", voter)), List.of(CONFLICT));

        assertThat(nodes.concord("member add n4", forbidding)).isEqualTo(4);
        assertThat(nodes.concord("member add n4", refusing)).isEqualTo(4);

        assertThat(nodes.err.toString().lines())
                .containsExactly("concord: not you (forbidden, 403)", "concord: not now (conflict, 409)");
    }
}
