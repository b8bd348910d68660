package io.concord.raft.consensus;

/** Answers the candidates of an election (Raft §5.2, §5.4.1; thesis §9.6). */
final class Ballots {
    private Ballots() {}

    static void onPreVote(Member member, Role role, Envelope envelope, Message.PreVote vote) {
        var granted = envelope.term() > member.term()
                && !role.hasLiveLeader()
                && !member.promise().holds()
                && isUpToDate(member, vote.lastIndex(), vote.lastTerm());
        // A grant carries the term of the pre-vote; a refusal carries this member's own term.
        member.early(envelope.from(), granted ? envelope.term() : member.term(), new Message.PreVoteAnswer(granted));
    }

    /** Every member votes, even one that does not know yet that it is a voter. The candidate counts only the voters. */
    static void onVote(Member member, Role role, Envelope envelope, Message.Vote vote) {
        var candidate = envelope.from();
        // Not even the same id gets the vote again: the second request may come from another process with that id.
        var free = member.hardState().votedFor() == null || !member.guards(Safeguard.VOTE_ONCE);
        var granted = free
                && (vote.transfer() || !member.promise().holds())
                && (role.leader() == null || !member.guards(Safeguard.VOTE_ONCE))
                && isUpToDate(member, vote.lastIndex(), vote.lastTerm());
        if (granted) {
            if (member.hardState().votedFor() == null) {
                member.save(new HardState(member.term(), candidate));
            }
            if (role instanceof Follower follower) {
                follower.restartTimeout();
            }
        }
        var answer = member.envelope(candidate, member.term(), new Message.VoteAnswer(granted));
        member.outbox().early(answer.onlyFor(envelope.incarnation()));
    }

    /**
     * Returns whether the candidate's log is at least as complete as this member's (Raft §5.4.1). Entries that are not synced yet
     * count as well: they were never acknowledged and only make the check stricter.
     */
    private static boolean isUpToDate(Member member, long lastIndex, long lastTerm) {
        if (member.lostEntries().exist()) {
            return member.lostEntries().areIn(lastIndex, lastTerm);
        }
        var mine = member.lastTerm();
        return lastTerm > mine
                || (lastTerm == mine && lastIndex >= member.storage().lastIndex())
                || !member.guards(Safeguard.VOTE_FOR_COMPLETE_LOGS);
    }
}
