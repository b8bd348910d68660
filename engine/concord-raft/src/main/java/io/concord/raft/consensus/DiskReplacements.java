package io.concord.raft.consensus;

import java.util.HashMap;
import java.util.Map;

/**
 * Decides when the leader moves the vote of a member to its new disk without a command. It never changes which ids are voters, so
 * new and removed members stay learners.
 */
final class DiskReplacements {
    /**
     * Election timeouts for which the disk with the vote must be silent. A running voter answers the leader, or sends a vote
     * request or a keep-alive within two timeouts. So two processes with one id do not take the vote from each other.
     */
    private static final int SILENT_ELECTIONS = 3;

    private final Member member;
    private final Peers peers;
    private final long beginMillis;
    private final Map<String, Long> voterHeardMillis = new HashMap<>();

    DiskReplacements(Member member, Peers peers) {
        this.member = member;
        this.peers = peers;
        this.beginMillis = member.now();
    }

    void heard(Envelope envelope) {
        if (member.membership().counts(envelope.from(), envelope.incarnation())) {
            voterHeardMillis.put(envelope.from(), member.now());
        }
    }

    /** Takes the next step of a replacement, if one is due. The next call repeats a step that is refused. */
    void proceed(MembershipChanges changes) {
        for (var id : member.membership().voterIds()) {
            if (isDue(id) && peers.answersWithoutVote(id) && changes.promote(id).refusal() == null) {
                voterHeardMillis.put(id, member.now());
                var step = member.membership().isVacant(id)
                        ? "has caught up with another data directory; the former one loses its vote"
                        : "gets its vote back";
                member.outbox().notice("member '" + id + "' " + step);
            }
        }
    }

    /** A vacant seat is due whatever the setting, because an operator or another leader has begun the replacement. */
    private boolean isDue(String id) {
        var settings = member.settings();
        var silentMillis = member.now() - voterHeardMillis.getOrDefault(id, beginMillis);
        return member.membership().isVacant(id)
                || (settings.autoReplace() && silentMillis >= SILENT_ELECTIONS * settings.electionMillis());
    }
}
