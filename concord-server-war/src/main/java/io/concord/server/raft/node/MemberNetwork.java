package io.concord.server.raft.node;

import io.concord.core.doctor.Fault;
import io.concord.server.config.HostPort;
import io.concord.server.raft.member.MemberSetup;
import io.concord.server.raft.member.RaftMember;
import io.concord.server.raft.peers.PeerSender;
import java.util.List;
import java.util.Optional;
import org.jgroups.protocols.raft.DynamicMembership;
import org.jgroups.raft.Settable;
import org.jgroups.raft.StateMachine;

/** The connections of a node to the other members. The defaults are those of a node that has no other members. */
interface MemberNetwork {
    /**
     * The network of the only member of a cluster. It opens no port. It has no channel either, because JGroups looks up the name
     * of the machine when its classes load, which can take seconds.
     */
    MemberNetwork NONE = new MemberNetwork() {};

    /** A member, with the interfaces through which the node writes, reads and changes the voters. */
    record Opened(RaftMember member, Settable log, DynamicMembership voters) {}

    /** Restores the store. Must be called before {@link #connect}. */
    default Opened open(MemberSetup setup, StateMachine store) {
        var member = new RaftMember(setup, store, envelope -> {}, PeerSender.NONE);
        return new Opened(member, member, member);
    }

    /** Returns the address at which a member was last seen. */
    default Optional<HostPort> seenAt(String memberId) {
        return Optional.empty();
    }

    /**
     * Joins the members that can be reached.
     *
     * @throws io.concord.server.raft.NodeStartException if the node cannot connect
     */
    default void connect() {}

    default void close() {}

    /** Returns a fault for each other member that has two processes. */
    default List<Fault> secondProcesses() {
        return List.of();
    }
}
