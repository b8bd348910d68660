package io.concord.server.raft.node;

import io.concord.raft.consensus.Envelope;
import io.concord.server.config.HostPort;
import io.concord.server.raft.Dialect;
import io.concord.server.raft.peers.PeerPings;
import io.concord.server.raft.peers.PeerSender;
import io.concord.server.raft.peers.Submitter;
import io.concord.server.service.MemberReport;
import java.util.Optional;
import java.util.function.Consumer;

/** The connections of a node to the other members. The defaults are those of a node that has no other members. */
interface MemberNetwork {
    /** The network of the only member of a cluster. It opens no port and needs no JGroups. */
    MemberNetwork NONE = new MemberNetwork() {};

    /** The parts of a node that handle messages of other members. */
    record Recipients(Inbox inbox, Submitter submitter, PeerPings pings, Consumer<MemberReport> reports) {}

    /** Sends a message of consensus, or drops it. Never waits. */
    default void send(Envelope envelope) {}

    /** Returns the sender of all other messages. */
    default PeerSender sender(Dialect dialect) {
        return PeerSender.NONE;
    }

    /** Returns the address at which a member was last seen. */
    default Optional<HostPort> seenAt(String memberId) {
        return Optional.empty();
    }

    /** Must be called before {@link #connect}. */
    default void bind(Dialect dialect, Recipients recipients) {}

    /**
     * Joins the members that can be reached.
     *
     * @throws io.concord.server.raft.NodeStartException if the node cannot connect
     */
    default void connect() {}

    default void close() {}
}
