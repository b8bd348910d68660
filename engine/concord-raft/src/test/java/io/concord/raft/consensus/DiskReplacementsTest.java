package io.concord.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DiskReplacementsTest {
    private final Lab lab = new Lab("a", "b", "c");
    private final String leader = lab.elect();
    private final String replaced = lab.others(leader).get(0);
    private final String third = lab.others(leader).get(1);

    @Test
    void a_new_disk_gets_the_vote_when_it_has_caught_up() {
        lab.hold(envelope -> envelope.to().equals(replaced) && envelope.message() instanceof Message.Append);
        lab.wipe(replaced, List.of());
        lab.pass(5_000);
        assertThat(oldDiskCounts()).isTrue();

        lab.deliverAll();
        lab.pass(500);

        assertThat(lab.member(replaced).isVoter()).isTrue();
        assertThat(lab.promote(leader, replaced).refusal())
                .as("a later command")
                .isNull();
        assertThat(lab.promote(leader, third).refusal()).contains("is a voter already");
    }

    @Test
    void without_the_setting_a_new_disk_waits_for_the_command() {
        var manual = new Lab(Lab.SETTINGS.withAutoReplace(false), "a", "b", "c");
        var wiped = manual.others(manual.elect()).get(0);
        manual.wipe(wiped, List.of());
        manual.pass(10_000);
        assertThat(manual.member(wiped).isVoter()).isFalse();

        manual.promote(manual.leader(), wiped);
        manual.pass(100);

        assertThat(manual.member(wiped).isVoter()).isTrue();
    }

    @Test
    void new_and_removed_members_stay_learners() {
        lab.remove(leader, replaced);
        lab.wipe(replaced, List.of());
        lab.join("d");

        lab.pass(10_000);

        assertThat(lab.member(leader).membership().voterIds()).containsExactlyInAnyOrder(leader, third);
    }

    @Test
    void a_second_process_does_not_take_the_vote_of_a_running_one() {
        var signOfLife = lab.member(replaced).envelope(leader, new Message.PreVote(1, 1));
        lab.wipe(replaced, List.of());

        for (var i = 0; i < 5; i++) {
            lab.pass(2_000);
            lab.member(leader).receive(signOfLife, lab.now());
        }

        assertThat(oldDiskCounts()).isTrue();
    }

    /** Otherwise the old disk and the third member could elect a leader that lacks the write. */
    @Test
    void the_leader_and_the_new_disk_alone_commit_nothing() {
        lab.wipe(replaced, List.of());
        lab.pass(1_000);
        lab.isolate(third);

        lab.promote(leader, replaced);
        var index = lab.propose(leader, new byte[] {1});
        lab.pass(500);

        assertThat(lab.member(leader).commitIndex()).isLessThan(index);
    }

    @Test
    void the_old_disk_keeps_its_vote_while_the_majority_needs_it() {
        lab.wipe(replaced, List.of());
        lab.pass(1_000);

        lab.stop(third);

        assertThat(lab.promote(leader, replaced).refusal()).contains("only 1 of 3 voters");
    }

    @Test
    void a_vote_is_for_one_of_two_processes_with_the_same_id() {
        var voter = lab.member(third);
        var term = voter.term() + 1;
        var request = new Message.Vote(voter.lastIndex(), voter.term(), true);
        var disks = List.of(Lab.incarnation(replaced, 1), Lab.incarnation(replaced, 2));

        disks.forEach(
                disk -> voter.receive(new Envelope(voter.cluster(), replaced, disk, third, term, request), lab.now()));

        assertThat(voter.outbox().takeEarly())
                .filteredOn(answer -> answer.message().equals(new Message.VoteAnswer(true)))
                .singleElement()
                .matches(grant -> grant.mayReach(disks.get(0)) && !grant.mayReach(disks.get(1)));
    }

    private boolean oldDiskCounts() {
        return lab.member(leader).membership().counts(replaced, Lab.incarnation(replaced, 1));
    }
}
