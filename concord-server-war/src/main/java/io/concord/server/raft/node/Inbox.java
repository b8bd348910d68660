package io.concord.server.raft.node;

import io.concord.raft.consensus.Envelope;
import io.concord.raft.replica.ReplicaStatus;
import io.concord.server.raft.ConcordRaft;
import java.util.Map;
import java.util.function.Supplier;

/** Passes messages and views from the JGroups stack to the replica's thread. */
final class Inbox implements ConcordRaft.Receiver {
    private final ReplicaThread thread;
    private final RaftCluster cluster;
    private final Supplier<ReplicaStatus> status;

    Inbox(ReplicaThread thread, RaftCluster cluster, Supplier<ReplicaStatus> status) {
        this.thread = thread;
        this.cluster = cluster;
        this.status = status;
    }

    @Override
    public void onMessage(Envelope envelope, int formatLevel) {
        // Justification: a message that does not fit into the queue is lost, as on any network, and sent again.
        thread.offer((member, now) -> {
            member.announced(envelope.from(), formatLevel);
            member.receive(envelope, now);
        });
    }

    @Override
    public void onView(Map<String, Integer> formatLevels) {
        cluster.connected(formatLevels);
        thread.offerAlways((member, now) -> {
            formatLevels.forEach(member::announced);
            member.connected(formatLevels.keySet(), now);
        });
    }

    @Override
    public ConcordRaft.MemberState memberState() {
        var now = status.get();
        return new ConcordRaft.MemberState(
                now.leads() ? "Leader" : "Follower",
                now.leader(),
                now.term(),
                now.commitIndex(),
                now.lastIndex(),
                now.membership().voterIds());
    }
}
