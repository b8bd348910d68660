package io.concord.raft.consensus;

/**
 * The rules that keep Raft safe. All of them are always in force. Only tests switch one off at a time, to show that they detect
 * its absence.
 */
public enum Safeguard {
    /** A leader counts disks to commit an entry only if the entry is of its own term (Raft §5.4.2, figure 8). */
    COMMIT_OWN_TERM_ONLY,
    /** Before its next sync, a leader answers only the entries that a majority has synced, and not all that it has synced itself. */
    ANSWER_COMMITTED_ONLY,
    /** A follower commits only entries that are known to equal the leader's in this term, and the leader reports only those. */
    COMMIT_VERIFIED_ONLY,
    /** An append replaces entries only from the first one that differs: a late append must not shorten the log (Raft §5.3). */
    REPLACE_CONFLICTS_ONLY,
    /** The entry before an append must match (Raft §5.3). */
    MATCH_PREVIOUS_ENTRY,
    /** A member votes only for a candidate whose log is at least as complete as its own (Raft §5.4.1). */
    VOTE_FOR_COMPLETE_LOGS,
    /** A member votes once in a term (Raft §5.2). */
    VOTE_ONCE,
    /** A member that lost its disk has no vote. */
    COUNT_KNOWN_DISKS_ONLY,
    /**
     * The old disk of a voter loses its vote in one change, and the new disk gets it in the next. After a single change, each disk
     * could be part of a majority, and the two majorities need not overlap.
     */
    VACATE_BEFORE_REPLACING,
    /** A leader serves a read only after a majority has confirmed that it still leads (Raft thesis §6.4). */
    CONFIRM_READS,
    /** A leader serves no reads before an entry of its term is committed (Raft thesis §6.4). */
    READ_AFTER_OWN_ENTRY,
    /**
     * The membership changes one step at a time, and only if the leader has committed an entry of its term (Raft thesis §4.1).
     */
    CHANGE_ONE_AT_A_TIME,
    /**
     * The cluster's time continues from the newest entry in the log, not from an older reference point ({@link ClusterClock}).
     */
    TIME_FROM_NEWEST_ENTRY,
    /** A member that has answered a heartbeat gives no vote while the leader's lease can last ({@link VotePromise}). */
    PROMISE_NO_VOTE,
    /** A restarted member keeps the promise that it may have made before. */
    PROMISE_AFTER_RESTART,
    /** A lease counts from the beginning of its round, because the answers can be late ({@link LeaderLease}). */
    LEASE_FROM_START_OF_ROUND,
    /** A leader gives up its lease before it asks a successor to take over. */
    END_LEASE_AT_HAND_OVER
}
