package io.concord.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The members of the cluster, and changes of the membership. */
class MembershipTest {
    private final Lab lab = new Lab("a", "b", "c");

    @Test
    void a_new_node_gets_the_log_but_has_no_vote_until_it_is_promoted() {
        var leader = lab.elect();
        lab.propose(leader, new byte[] {1});
        lab.deliver();

        lab.join("d");
        lab.pass(1_000);

        assertThat(lab.member("d").commitIndex()).isEqualTo(lab.member(leader).commitIndex());
        assertThat(lab.member("d").cluster()).isEqualTo(lab.member(leader).cluster());
        assertThat(lab.member("d").isVoter()).isFalse();
        assertThat(lab.promote(leader, "d").refusal()).isNull();
        lab.deliver();
        assertThat(lab.member("d").isVoter()).isTrue();
        assertThat(lab.member("d").membership().majority()).isEqualTo(3);
    }

    @Test
    void a_member_that_lost_its_disk_has_no_vote_until_it_is_promoted() {
        var leader = lab.elect();
        var wiped = lab.others(leader).get(0);

        lab.wipe(wiped, List.of());
        lab.pass(1_000);

        assertThat(lab.member(wiped).commitIndex()).isEqualTo(lab.member(leader).commitIndex());
        assertThat(lab.member(wiped).isVoter()).isFalse();
        assertThat(lab.promote(leader, wiped).refusal()).isNull();
        lab.pass(20);
        assertThat(lab.member(wiped).isVoter()).isTrue();
    }

    @Test
    void a_node_that_is_behind_is_not_promoted() {
        var leader = lab.elect();
        lab.hold(envelope -> envelope.to().equals("d") && envelope.message() instanceof Message.Append);
        lab.join("d");
        lab.pass(500);

        assertThat(lab.promote(leader, "d").refusal()).contains("caught up");
        assertThat(lab.promote(leader, "e").refusal()).contains("not connected");
        assertThat(lab.promote(leader, leader).refusal()).isNotNull();
    }

    @Test
    void a_change_is_refused_while_another_is_under_way() {
        var leader = lab.elect();
        lab.join("d");
        lab.pass(1_000);
        lab.hold(envelope -> true);

        assertThat(lab.promote(leader, "d").refusal()).isNull();
        assertThat(lab.remove(leader, lab.others(leader).get(0)).refusal()).contains("under way");
    }

    @Test
    void a_removal_that_would_leave_no_majority_is_refused() {
        var leader = lab.elect();
        var others = lab.others(leader);
        lab.isolate(others.get(0));
        lab.pass(1_500);

        assertThat(lab.remove(leader, others.get(1)).refusal()).contains("are needed");
        assertThat(lab.remove(leader, others.get(0)).refusal()).isNull();
    }

    @Test
    void a_member_that_has_just_disconnected_does_not_count_as_reachable() {
        var leader = lab.elect();
        var others = lab.others(leader);

        lab.stop(others.get(0));

        assertThat(lab.remove(leader, others.get(1)).refusal()).contains("only 1 of 2 voters");
        assertThat(lab.remove(leader, others.get(0)).refusal()).isNull();
    }

    @Test
    void a_removed_leader_leads_until_its_removal_is_committed() {
        var leader = lab.elect();

        assertThat(lab.remove(leader, leader).refusal()).isNull();
        lab.deliver();
        lab.pass(3_000);

        assertThat(lab.leader()).isNotEqualTo(leader);
        assertThat(lab.member(lab.leader()).membership().voterIds()).doesNotContain(leader);
        assertThat(lab.member(leader).isLeader()).isFalse();
    }

    @Test
    void a_leader_may_stand_again_if_no_other_member_knows_of_its_removal() {
        var pair = new Lab("a", "b");
        var leader = pair.elect();
        pair.hold(envelope -> true);
        assertThat(pair.remove(leader, leader).refusal()).isNull();
        pair.settle(leader);
        pair.pass(1_500);
        pair.loseMail();
        pair.deliverAll();

        pair.pass(10_000);

        assertThat(pair.leader()).isEqualTo(pair.others(leader).get(0));
    }

    @Test
    void members_of_different_clusters_refuse_each_other() {
        var leader = lab.elect();
        var other = new Lab("x", "b");
        other.elect();
        var stranger = other.member("b");
        var heartbeat = new Envelope(
                stranger.cluster(), "b", stranger.self().incarnation(), leader, 99, new Message.Heartbeat(1, 0));
        lab.member(leader).outbox().takeNotices();

        lab.member(leader).receive(heartbeat, lab.now());

        assertThat(lab.member(leader).term()).isLessThan(99);
        assertThat(lab.member(leader).outbox().takeNotices())
                .singleElement()
                .asString()
                .contains("belongs to cluster " + stranger.cluster());
        var answer = lab.member(leader).outbox().takeEarly().get(0);
        assertThat(answer.message()).isInstanceOf(Message.Rejected.class);
        stranger.outbox().takeNotices();
        stranger.receive(answer, other.now());
        assertThat(stranger.outbox().takeNotices())
                .singleElement()
                .asString()
                .contains("refused a message of this member");
    }
}
