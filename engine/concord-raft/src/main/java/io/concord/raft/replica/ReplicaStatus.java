package io.concord.raft.replica;

import io.concord.core.access.Role;
import io.concord.raft.consensus.Membership;
import org.jspecify.annotations.Nullable;

/**
 * The status of a member after its last step, for other threads.
 *
 * @param leader id of the leader, which may be this member; null if it knows none
 * @param voter whether the member is a voter
 * @param commitIndex highest index that the member knows to be committed
 * @param leaderCommitIndex newest index that the leader reported as committed in the whole cluster; -1 until it has reported one
 * @param appliedIndex highest index that the member has applied
 * @param lastIndex highest index in its log
 * @param confirmed whether the member has applied, since its start, an entry of the term of its leader, and all that a leader
 *     first reported as committed; before that, neither of them may know all that is committed
 * @param snapshotIndex index of its newest snapshot; 0 if there is none
 * @param formatLevel committed format level of the cluster, as far as the member knows
 * @param snapshotFailed whether the last snapshot of its own state could not be written, so that its log grows
 * @param obstacle why the member cannot store the leader's snapshot, which it needs to catch up; null if nothing prevents it
 */
public record ReplicaStatus(
        Role role,
        @Nullable String leader,
        long term,
        boolean voter,
        long commitIndex,
        long leaderCommitIndex,
        long appliedIndex,
        long lastIndex,
        boolean confirmed,
        long snapshotIndex,
        Membership membership,
        int formatLevel,
        boolean snapshotFailed,
        @Nullable String obstacle) {
    /** The role of a member. */
    public enum Role {
        LEADER,
        CANDIDATE,
        FOLLOWER,
        LEARNER
    }

    /** Returns the number of entries that may be committed, as long as no leader has reported which ones are. */
    public long undecidedEntries() {
        return leader == null || !confirmed ? lastIndex - appliedIndex : 0;
    }

    public boolean leads() {
        return role == Role.LEADER;
    }
}
