package io.concord.cli.members;

import static io.concord.cli.members.ScriptedNodes.LOST;
import static io.concord.cli.members.ScriptedNodes.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.members.ScriptedNodes.Answer;
import io.concord.cli.remote.FakeEndpoints;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Moves leadership while nodes are down and leaders change. */
class LeaderCommandTest {
    private static final Answer TO_N4 = new Answer(200, "{\"successor\":\"n4\"}");
    private static final Answer TO_NOBODY = new Answer(200, "{}");
    private static final Answer FAULT = new Answer(500, "");

    private final ScriptedNodes nodes = new ScriptedNodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void the_leader_is_found_without_waiting_for_endpoints_that_are_down_or_hang() {
        var follower = nodes.node("n2", List.of(status("n2", "n3"), status("n2", "n4")), List.of(FAULT));
        var leader = nodes.node("n3", List.of(status("n3", "n3")), List.of(TO_N4));

        assertThat(nodes.concord(
                        "leader move --timeout 3s",
                        FakeEndpoints.closedPort().toString(),
                        nodes.silent(),
                        follower,
                        leader))
                .as(nodes.err.toString())
                .isZero();

        assertThat(nodes.out).hasToString("'n4' is the leader now" + System.lineSeparator());
        assertThat(nodes.asked("POST")).isEqualTo("n3 POST /v1/cluster/hand-over");
    }

    @Test
    void the_command_waits_for_an_election() {
        var node = nodes.node("n1", List.of(status("n1", ""), status("n1", "n1"), status("n1", "n4")), List.of(TO_N4));

        assertThat(nodes.concord("leader move", node)).as(nodes.err.toString()).isZero();
    }

    @Test
    void the_command_ends_when_any_other_member_leads() {
        var node = nodes.node(
                "n1",
                List.of(status("n1", "n1"), status("n1", "n1"), status("n1", ""), status("n1", "n2")),
                List.of(TO_N4));

        assertThat(nodes.concord("leader move --output json", node))
                .as(nodes.err.toString())
                .isZero();

        assertThat(nodes.out).hasToString("{\"successor\":\"n2\"}" + System.lineSeparator());
    }

    @Test
    void an_abandoned_hand_over_is_unavailable_and_names_the_successor() {
        var node = nodes.node("n1", List.of(status("n1", "n1")), List.of(TO_N4));

        assertThat(nodes.concord("leader move --timeout 1500ms", node)).isEqualTo(5);

        assertThat(nodes.err.toString())
                .contains("'n4' should take over from 'n1'", "after term 1 within 1500 ms; the move");
        assertThat(nodes.out).hasToString("");
    }

    @Test
    void the_command_fails_at_once_if_no_member_can_take_over() {
        var node = nodes.node("n1", List.of(status("n1", "n1")), List.of(TO_NOBODY));

        assertThat(nodes.concord("leader move --timeout 1m", node)).isEqualTo(5);

        assertThat(nodes.err.toString()).contains("no member can take over now");
    }

    @Test
    void a_hand_over_with_a_lost_answer_is_not_repeated_and_succeeds_when_another_member_leads() {
        var node = nodes.node("n1", List.of(status("n1", "n1"), status("n1", "n4")), List.of(LOST));
        var stays = nodes.node("n1", List.of(status("n1", "n1")), List.of(LOST));

        assertThat(nodes.concord("leader move", node)).as(nodes.err.toString()).isZero();
        assertThat(nodes.asked("POST")).isEqualTo("n1 POST /v1/cluster/hand-over");
        assertThat(nodes.concord("leader move --timeout 1s", stays)).isEqualTo(6);
        assertThat(nodes.err.toString()).contains("its answer was lost");
    }

    @Test
    void a_leader_without_an_endpoint_is_named_at_once() {
        var node = nodes.node("n1", List.of(status("n1", "n9")), List.of(FAULT));

        assertThat(nodes.concord("leader move --timeout 1m", node)).isEqualTo(1);

        assertThat(nodes.err.toString()).contains("the leader is n9, which is at none of the endpoints");
    }
}
