package io.concord.raft.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LostEntriesTest {
    private final Lab lab = new Lab("a", "b", "c");
    private final String leader = lab.elect();
    private final String copied = lab.others(leader).get(0);
    private final String third = lab.others(leader).get(1);

    @Test
    void an_old_copy_is_no_voter_until_it_has_caught_up_even_after_a_restart() {
        var term = lab.member(leader).term();
        var index = loseWrite(lab, copied);
        // The leader's probes arrive, but no entries.
        lab.hold(envelope -> envelope.message() instanceof Message.Append append
                && !append.entries().isEmpty());
        lab.pass(2_000);
        assertThat(lab.member(copied).isVoter()).isFalse();
        assertThat(lab.member(copied).outbox().takeNotices())
                .filteredOn(text -> text.contains("old copy"))
                .hasSize(1);
        assertThat(lab.member(leader).matchIndices().get(copied)).isLessThan(index);
        lab.restart(copied);
        lab.pass(200);
        assertThat(lab.member(copied).isVoter()).isFalse();

        lab.deliverAll();

        assertThat(lab.member(copied).isVoter()).isTrue();
        assertThat(lab.member(copied).commitIndex()).isEqualTo(index);
        assertThat(lab.member(leader).term()).isEqualTo(term);
    }

    @Test
    void an_old_copy_elects_only_a_member_with_the_lost_entries() {
        lab.stop(third);
        var index = loseWrite(lab, copied);
        lab.pass(150);
        lab.stop(leader);
        lab.resume(third);
        lab.pass(10_000);
        assertThat(List.of(copied, third)).noneMatch(id -> lab.member(id).isLeader());

        lab.stop(third);
        lab.restart(leader);
        lab.pass(5_000);

        assertThat(lab.member(copied).commitIndex()).isGreaterThan(index);
    }

    @Test
    void an_old_copy_does_not_elect_a_longer_log_of_an_earlier_term() {
        var earlierTerm = lab.member(leader).term();
        lab.restart(leader);
        lab.pass(5_000);
        var followers = lab.others(lab.leader());
        var victim = followers.get(0);
        lab.storage(victim).truncateFrom(lab.member(victim).lastIndex());
        lab.restart(victim);
        lab.pass(150);
        var candidate = lab.member(followers.get(1)).member();

        lab.member(victim)
                .receive(
                        candidate.envelope(victim, candidate.term() + 1, new Message.Vote(100, earlierTerm, true)),
                        lab.now());

        assertThat(lab.member(victim).outbox().takeEarly())
                .extracting(Envelope::message)
                .containsExactly(new Message.VoteAnswer(false));
    }

    @Test
    void an_old_copy_that_gets_no_messages_tells_the_leader_that_it_runs() {
        loseWrite(lab, copied);
        lab.hold(envelope -> envelope.message() instanceof Message.Append);
        lab.pass(200);
        assertThat(lab.member(copied).isVoter()).isFalse();
        lab.hold(envelope -> envelope.to().equals(copied));
        var sentBefore = lab.sent().size();

        lab.pass(2 * Lab.SETTINGS.electionMillis());

        assertThat(lab.sent().stream().skip(sentBefore))
                .filteredOn(envelope -> envelope.from().equals(copied))
                .isNotEmpty()
                .allMatch(envelope -> envelope.to().equals(leader))
                .allMatch(envelope -> envelope.message() instanceof Message.HeartbeatAnswer);
    }

    @Test
    void one_of_two_voters_catches_up_without_a_command() {
        var pair = new Lab(Lab.SETTINGS.withAutoReplace(false), "a", "b");
        var follower = pair.others(pair.elect()).get(0);
        var index = loseWrite(pair, follower);

        pair.pass(1_000);

        assertThat(pair.member(follower).commitIndex()).isEqualTo(index);
    }

    @Test
    void a_member_that_is_only_behind_stays_a_voter_whatever_messages_are_repeated() {
        lab.stop(copied);
        lab.propose(leader, new byte[] {1});
        lab.pass(500);
        lab.restart(copied);

        for (var envelope : lab.sent()) {
            if (envelope.to().equals(copied) && envelope.message() instanceof Message.Heartbeat) {
                lab.member(copied).receive(envelope, lab.now());
            }
        }

        assertThat(lab.member(copied).lastIndex()).isLessThan(lab.member(leader).commitIndex());
        assertThat(lab.member(copied).isVoter()).isTrue();
    }

    /** Restarts a follower without a write that it has acknowledged, and returns the index of the write. */
    private static long loseWrite(Lab lab, String follower) {
        var index = lab.propose(lab.leader(), new byte[] {1});
        lab.deliver();
        lab.storage(follower).truncateFrom(index);
        lab.restart(follower);
        return index;
    }
}
