package io.concord.raft.consensus;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides which senders a member listens to: members of the same cluster, and newcomers that only answer a leader. A node that
 * lost its disk, belongs to another cluster or does not read the cluster's formats can neither vote, nor be elected, nor lead.
 */
final class Admission {
    private Admission() {}

    /** Returns why a message must be refused; null if it may be handled. */
    static @Nullable String refusal(
            @Nullable UUID cluster, Membership membership, FormatLevels levels, Envelope envelope) {
        var stranger = refusalOfStranger(cluster, membership, envelope);
        return stranger == null ? levels.refusal(membership, envelope.from()) : stranger;
    }

    private static @Nullable String refusalOfStranger(
            @Nullable UUID cluster, Membership membership, Envelope envelope) {
        if (cluster == null || cluster.equals(envelope.cluster())) {
            return null;
        }
        if (envelope.cluster() != null) {
            return "member '" + envelope.from() + "' belongs to cluster " + envelope.cluster() + "; this is cluster "
                    + cluster + ". Check its addresses and its data directory";
        }
        if (isAnswer(envelope.message()) || membership.counts(envelope.from(), envelope.incarnation())) {
            return null;
        }
        return "member '" + envelope.from()
                + "' has a new data directory and wants to found a cluster; this is cluster " + cluster
                + ". It has no vote until it is promoted: set concord.cluster.bootstrap=false there";
    }

    /** Returns whether the message is one that a newcomer sends to a leader that it follows. */
    private static boolean isAnswer(Message message) {
        return message instanceof Message.Appended
                || message instanceof Message.AppendRefused
                || message instanceof Message.HeartbeatAnswer
                || message instanceof Message.SnapshotProgress
                || message instanceof Message.ReadQuestion
                || message instanceof Message.PreVoteAnswer
                || message instanceof Message.VoteAnswer;
    }
}
