package io.concord.server.raft.node;

import io.concord.raft.consensus.Membership;
import io.concord.raft.replica.ReplicaStatus;
import java.util.List;
import java.util.function.Supplier;

/** Logs the voters when this node first knows them, and whenever they change. For use by one thread. */
final class VoterWatch {
    private static final System.Logger LOG = System.getLogger(VoterWatch.class.getName());

    private final Supplier<ReplicaStatus> status;
    private List<Membership.Voter> logged = List.of();

    VoterWatch(Supplier<ReplicaStatus> status) {
        this.status = status;
    }

    /** Must be called periodically. */
    void look() {
        var membership = status.get().membership();
        if (membership.cluster() != null && !membership.voters().equals(logged)) {
            logged = membership.voters();
            LOG.log(System.Logger.Level.INFO, "the voters are {0}", String.join(", ", membership.voterIds()));
        }
    }
}
