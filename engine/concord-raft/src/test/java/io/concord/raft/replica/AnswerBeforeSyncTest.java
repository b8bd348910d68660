package io.concord.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.raft.storage.FakeDisk;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A leader whose followers have acknowledged an entry, while a newer entry awaits its sync. */
class AnswerBeforeSyncTest {
    @Test
    void a_committed_entry_is_answered_even_if_the_next_sync_never_succeeds() {
        var ids = List.of("n1", "n2", "n3");
        var members = new Members(ids, 1 << 20, 1);
        ids.forEach(members::start);
        members.runUntil(members::agree);
        var leader = members.leader();
        var answers = new ArrayList<ProposalOutcome>();
        leader.propose(10, answers::add);
        members.step();
        members.step();
        assertThat(answers).isEmpty();

        leader.propose(10, answers::add);
        members.disk(leader.id()).failOnce(FakeDisk.Operation.SYNC, 0);

        assertThatThrownBy(members::step).isInstanceOf(UncheckedIOException.class);
        assertThat(answers).singleElement().isInstanceOf(ProposalOutcome.Applied.class);
    }
}
