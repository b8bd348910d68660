package io.concord.raft.consensus;

/** Compares the terms of incoming messages with that of the member (Raft §5.1). */
final class Terms {
    private Terms() {}

    /**
     * Returns whether the message is to be handled. A message of a newer term first moves the member to that term; the sender of
     * an older one learns the present term.
     */
    static boolean meet(Member member, Envelope envelope) {
        var message = envelope.message();
        if (message instanceof Message.PreVote
                || (message instanceof Message.PreVoteAnswer answer && answer.granted())) {
            return true;
        }
        if (envelope.term() > member.term()) {
            if (message instanceof Message.Vote vote
                    && !vote.transfer()
                    && member.role().hasLiveLeader()) {
                return false;
            }
            member.save(new HardState(envelope.term(), null));
            member.become(new Follower(member, null));
            return true;
        }
        if (envelope.term() < member.term()) {
            sendTerm(member, envelope);
            return false;
        }
        return true;
    }

    /** Tells a sender that acts as leader or candidate of an older term that this term is over. */
    private static void sendTerm(Member member, Envelope envelope) {
        var message = envelope.message();
        if (message instanceof Message.Append
                || message instanceof Message.Heartbeat
                || message instanceof Message.SnapshotChunk) {
            member.early(envelope.from(), new Message.HeartbeatAnswer(0, 0));
        } else if (message instanceof Message.Vote) {
            member.early(envelope.from(), new Message.VoteAnswer(false));
        }
    }
}
