package io.concord.raft.consensus;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A member that wants to lead. It first asks the voters whether they would elect it, so that a member that cannot win does not
 * disturb the others with new terms (Raft thesis §9.6). With a majority it stands for election in the next term.
 */
final class Candidate extends Role {
    private final boolean transfer;
    private final Map<String, UUID> willing = new HashMap<>();
    /** The votes of the present term; empty until this member has stood for election. */
    private final Map<String, UUID> votes = new HashMap<>();

    private boolean standing;
    private long deadlineMillis;

    /** @param transfer whether the leader requested this election; it then starts at once, without a pre-vote */
    Candidate(Member member, boolean transfer) {
        super(member);
        this.transfer = transfer;
    }

    @Override
    void begin() {
        if (transfer) {
            stand(true);
        } else {
            ask();
        }
    }

    @Override
    void tick() {
        if (member.now() >= deadlineMillis) {
            if (member.mayLead()) {
                ask();
            } else {
                member.become(new Follower(member, null));
            }
        }
    }

    @Override
    @Nullable String leader() {
        return null;
    }

    @Override
    boolean hasLiveLeader() {
        return false;
    }

    @Override
    void onPreVoteAnswer(Envelope envelope, boolean grant) {
        if (!standing && grant && envelope.term() == member.term() + 1) {
            willing.put(envelope.from(), envelope.incarnation());
            standIfMajority();
        }
    }

    /**
     * Counts a vote, even if it arrives late, while this member repeats the pre-vote: its term and its log are still the same.
     */
    @Override
    void onVoteAnswer(Envelope envelope, boolean grant) {
        if (!votes.isEmpty() && grant) {
            votes.put(envelope.from(), envelope.incarnation());
            leadIfElected();
        }
    }

    private void ask() {
        standing = false;
        willing.clear();
        // The pre-vote disturbs no other member, so it is repeated soon.
        var election = member.settings().electionMillis();
        deadlineMillis = member.now() + election / 10 + member.random(election / 5);
        member.broadcastToVoters(
                member.term() + 1, new Message.PreVote(member.storage().lastIndex(), member.lastTerm()));
        willing.put(member.self().id(), member.self().incarnation());
        standIfMajority();
    }

    /** @param isRequested whether the leader has asked for this election. A later one must respect the next leader's lease */
    private void stand(boolean isRequested) {
        standing = true;
        votes.clear();
        member.voteForSelf();
        var election = member.settings().electionMillis();
        deadlineMillis = member.now() + election / 4 + member.random(election / 2);
        member.broadcastToVoters(
                member.term(), new Message.Vote(member.storage().lastIndex(), member.lastTerm(), isRequested));
        votes.put(member.self().id(), member.self().incarnation());
        leadIfElected();
    }

    private void standIfMajority() {
        if (isMajority(willing) && !member.promise().holds()) {
            stand(false);
        }
    }

    private void leadIfElected() {
        if (isMajority(votes)) {
            member.become(new Leader(member, Map.copyOf(votes)));
        }
    }

    /**
     * Returns whether a majority granted. Only voters of the present membership count, and only with the data directory that the
     * membership names.
     */
    private boolean isMajority(Map<String, UUID> granted) {
        var membership = member.membership();
        var count = granted.entrySet().stream()
                .filter(grant -> member.counts(membership, grant.getKey(), grant.getValue()))
                .count();
        return count >= membership.electionQuorum();
    }
}
