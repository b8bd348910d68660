package io.concord.server.raft.node;

import io.concord.core.doctor.Fault;
import io.concord.server.config.HostPort;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.ConcordRaft;
import io.concord.server.raft.member.MemberSetup;
import io.concord.server.raft.stack.ClusterChannel;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;

/** Connects a node to the other members by a JGroups channel. */
final class ChannelNetwork implements MemberNetwork {
    private static final System.Logger LOG = System.getLogger(RaftNode.class.getName());

    private final NodeConfig config;
    private final ConcordRaft protocol;
    private final JChannel channel;

    /** @throws io.concord.server.raft.NodeStartException if the stack cannot be used */
    ChannelNetwork(NodeConfig config) {
        this.config = config;
        this.protocol = ClusterChannel.openWithConsensus(config);
        this.channel = protocol.getProtocolStack().getChannel();
    }

    @Override
    public Opened open(MemberSetup setup, StateMachine store) {
        var handle = new RaftHandle(channel, store);
        return new Opened(protocol.open(Founders.choose(config, setup)), handle, handle.raft());
    }

    @Override
    public Optional<HostPort> seenAt(String memberId) {
        return protocol.seenAt(memberId);
    }

    @Override
    public void connect() {
        ClusterChannel.connect(channel, config);
        LOG.log(
                Level.INFO,
                "node {0} listens for its peers on {1}, data in {2}",
                config.nodeId(),
                config.address(),
                config.dataDir());
    }

    @Override
    public List<Fault> secondProcesses() {
        return protocol.secondProcesses();
    }

    @Override
    public void close() {
        channel.close();
    }
}
