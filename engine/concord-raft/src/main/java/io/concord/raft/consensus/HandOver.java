package io.concord.raft.consensus;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hands leadership over to another voter: accepts no more proposals, brings the successor up to date, and tells it to start an
 * election at once.
 */
final class HandOver {
    private final Member member;
    private final Peers peers;
    private @Nullable String successor;
    private long deadlineMillis;

    HandOver(Member member, Peers peers) {
        this.member = member;
        this.peers = peers;
    }

    boolean isUnderWay() {
        return successor != null;
    }

    /** Begins to hand over to the live voter with the longest log and returns its id; empty if there is none. */
    Optional<String> begin() {
        if (successor == null) {
            successor = peers.mostCompleteVoter();
            deadlineMillis = member.now() + member.settings().electionMillis();
            proceed();
        }
        return Optional.ofNullable(successor);
    }

    /** Continues if the member is the successor. Called when a member has stored more of the log. */
    void appended(String id) {
        if (id.equals(successor)) {
            proceed();
        }
    }

    void giveUpLate() {
        if (successor != null && member.now() >= deadlineMillis) {
            member.outbox()
                    .notice("could not hand over leadership to " + successor + " in time; this member keeps leading");
            successor = null;
        }
    }

    private void proceed() {
        if (successor == null) {
            return;
        }
        var peer = peers.get(successor);
        if (peer != null && peer.matchIndex() == member.storage().lastIndex()) {
            member.late(successor, new Message.TakeOver());
        }
    }
}
