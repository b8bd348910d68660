package io.concord.server.raft;

import io.concord.core.format.Format;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.EnvelopeCodec;
import io.concord.raft.consensus.Message.Vote;
import io.concord.raft.replica.Addresses;
import io.concord.raft.replica.ReplicaStatus;
import io.concord.server.raft.member.MemberSetup;
import io.concord.server.raft.member.RaftMember;
import io.concord.server.raft.peers.Dialect;
import io.concord.server.raft.peers.PeerChannel;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.util.Utils;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;

/**
 * A member with its place in a JGroups stack. It carries the messages of consensus without waiting and without guaranteeing
 * delivery, because the algorithm itself deals with loss, repetition and order.
 */
final class MemberLink {
    private static final System.Logger LOG = System.getLogger(ConcordRaft.class.getName());

    /** A process that has asked for a vote. */
    private record Candidate(UUID incarnation, Address address) {}

    private final Addresses<Address> addresses = new Addresses<>();
    private final Map<String, Candidate> candidates = new ConcurrentHashMap<>();
    private final Senders senders = new Senders(System::nanoTime);
    private final RAFT protocol;
    private final Dialect dialect;
    private final PeerChannel peers;
    private final RaftMember member;

    MemberLink(RAFT protocol, MemberSetup setup, Consumer<ReplicaStatus> roles) {
        this.protocol = protocol;
        this.dialect = new Dialect(setup.versions(), () -> member().status().formatLevel());
        this.peers = new PeerChannel(protocol.getProtocolStack().getChannel(), dialect, this::addressOf);
        this.member = new RaftMember(setup, protocol.stateMachine(), this::send, peers);
        member.onLeadershipChange(roles);
        roles.accept(member.status());
    }

    RaftMember member() {
        return member;
    }

    /** Returns the address at which a member was last seen; null if never. */
    @Nullable Address addressOf(String memberId) {
        return memberId.equals(protocol.raftId()) ? protocol.getAddress() : addresses.of(memberId);
    }

    Senders senders() {
        return senders;
    }

    void onView(View view) {
        var processes = new LinkedHashMap<Address, String>();
        var formatLevels = new HashMap<String, Integer>();
        for (var address : view.getMembers()) {
            var memberId = Utils.extractRaftId(address);
            if (memberId != null && !address.equals(protocol.getAddress())) {
                processes.put(address, memberId);
                formatLevels.put(memberId, Dialect.announcedBy(address));
            }
        }
        addresses.onView(processes);
        member.connected(formatLevels);
    }

    void disconnected() {
        addresses.clear();
        candidates.clear();
    }

    void receive(Message message) {
        if (!message.src().equals(protocol.getAddress())) {
            senders.heard(message.src());
        }
        if (message.getHeader(protocol.getId()) == null) {
            peers.receive(message, member::receive);
            return;
        }
        try {
            var envelope = EnvelopeCodec.decode(
                    message.getArray(), message.getOffset(), message.getLength(), dialect.versions());
            if (!isFrom(envelope.from(), message.src())) {
                LOG.log(
                        Level.WARNING,
                        "ignoring a consensus message from {0}, which claims to come from member {1}",
                        message.src(),
                        envelope.from());
            } else if (envelope.to().equals(protocol.raftId())) {
                addresses.heard(envelope.from(), message.src());
                if (envelope.message() instanceof Vote) {
                    candidates.put(envelope.from(), new Candidate(envelope.incarnation(), message.src()));
                }
                member.receive(envelope, Dialect.announcedBy(message.src()));
            }
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "consensus message from " + message.src() + " was not understood and is ignored", e);
        }
    }

    /**
     * Queues a message, or drops it if the destination was never seen. The replica's thread never writes to a socket: that would
     * gain 5 %, but one stuck member could stop it.
     */
    private void send(Envelope envelope) {
        var destination = destinationOf(envelope);
        if (destination != null) {
            var version = dialect.versions().at(dialect.levelFor(destination), Format.RAFT_MESSAGE);
            send(protocol, destination, EnvelopeCodec.encode(envelope, version));
        }
    }

    static void send(RAFT protocol, Address destination, byte[] envelope) {
        protocol.getDownProtocol()
                .down(new BytesMessage(destination, envelope)
                        .putHeader(protocol.getId(), ConsensusHeader.INSTANCE)
                        .setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC));
    }

    /** A vote goes only to the process that asked for it. Another process with the same id may lack committed entries. */
    private @Nullable Address destinationOf(Envelope envelope) {
        if (envelope.toIncarnation() == null) {
            return addresses.of(envelope.to());
        }
        var candidate = candidates.get(envelope.to());
        return candidate != null && envelope.mayReach(candidate.incarnation()) ? candidate.address() : null;
    }

    /**
     * Returns whether the sender of a message is the member that the message names. Otherwise a member could redirect messages
     * for another member to itself.
     */
    private static boolean isFrom(String memberId, Address source) {
        return source instanceof ExtendedUUID && memberId.equals(Utils.extractRaftId(source));
    }
}
