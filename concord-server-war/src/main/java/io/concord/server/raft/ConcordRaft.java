package io.concord.server.raft;

import io.concord.core.format.Format;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.EnvelopeCodec;
import io.concord.server.config.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.annotations.MBean;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.Role;
import org.jgroups.raft.Options;
import org.jgroups.raft.util.Utils;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/**
 * The protocol that connects Concord's consensus to the JGroups stack. It extends the protocol of JGroups-raft and replaces
 * everything in it that decides: JGroups-raft's own handling of terms, votes, entries and reads does not run. It carries messages
 * between the replicas without waiting and without guaranteeing delivery, because the consensus algorithm itself deals with loss,
 * repetition and order. It also tells the replica which members can be reached.
 */
@MBean(description = "Raft consensus of Concord")
public final class ConcordRaft extends RAFT {
    private static final System.Logger LOG = System.getLogger(ConcordRaft.class.getName());

    static {
        ClassConfigurator.add(ConsensusHeader.MAGIC_ID, ConsensusHeader.class);
    }

    /** Handles messages and views. Called on JGroups' threads, so it must not wait. */
    public interface Receiver {
        /**
         * Handles a message from another member.
         *
         * @param formatLevel the highest format level that the sender reads
         */
        void onMessage(Envelope envelope, int formatLevel);

        /**
         * Handles a new view.
         *
         * @param formatLevels the Raft ids of all other members in the view, with the highest format level that each reads
         */
        void onView(Map<String, Integer> formatLevels);

        /** Returns the current state of this member. */
        MemberState memberState();
    }

    /** The state of this member, as shown by JGroups' own tools. */
    public record MemberState(
            String role, @Nullable String leader, long term, long commitIndex, long lastIndex, List<String> voters) {
        static final MemberState NONE = new MemberState("Follower", null, 0, 0, 0, List.of());
    }

    private final Map<String, Address> addresses = new ConcurrentHashMap<>();
    private volatile @Nullable Receiver receiver;
    private volatile @Nullable Dialect dialect;

    /** Called by JGroups when it reads the stack. */
    public ConcordRaft() {
        id = RAFT_ID;
    }

    /**
     * Sets the receiver and the formats of messages, and announces the formats that this member reads. Must be called before the
     * channel connects.
     */
    public void bind(Receiver newReceiver, Dialect newDialect) {
        receiver = newReceiver;
        dialect = newDialect;
        var newest = newDialect.versions().newestLevel();
        getProtocolStack().getChannel().addAddressGenerator(() -> Dialect.address(newest));
    }

    /** Sends a message, or drops it if the destination was never seen. Never waits. */
    public void send(Envelope envelope) {
        var destination = addresses.get(envelope.to());
        if (destination != null) {
            var version = dialect().versions().at(dialect().levelFor(destination), Format.RAFT_MESSAGE);
            down_prot.down(new BytesMessage(destination, EnvelopeCodec.encode(envelope, version))
                    .putHeader(id, ConsensusHeader.INSTANCE)
                    .setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC));
        }
    }

    /** Returns the address at which a member was last seen; null if never. */
    public @Nullable Address addressOf(@Nullable String memberId) {
        if (memberId == null) {
            return null;
        }
        return memberId.equals(raft_id) ? local_addr : addresses.get(memberId);
    }

    /** Returns where the transport saw a member last; empty if the member was never seen, or not for a long time. */
    public Optional<HostPort> seenAt(String memberId) {
        var address = addressOf(memberId);
        return address != null
                        && down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, address)) instanceof IpAddress place
                ? Optional.of(HostPort.of(place.getIpAddress(), place.getPort()))
                : Optional.empty();
    }

    @Override
    public void start() {
        Objects.requireNonNull(receiver, "bind first");
    }

    @Override
    public void stop() {
        addresses.clear();
    }

    @Override
    public @Nullable Object up(Message message) {
        if (message.getHeader(id) == null) {
            return up_prot.up(message);
        }
        receive(message);
        return null;
    }

    @Override
    public void up(MessageBatch batch) {
        for (var messages = batch.iterator(); messages.hasNext(); ) {
            var message = messages.next();
            if (message.getHeader(id) != null) {
                messages.remove();
                receive(message);
            }
        }
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    @Override
    public Object down(Event event) {
        // Unlike the superclass, does not handle views here: up(Event) already does.
        return down_prot.down(event);
    }

    @Override
    public Object up(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            handleView(event.getArg());
        }
        return up_prot.up(event);
    }

    @Override
    public void handleView(View newView) {
        view = newView;
        var formatLevels = new HashMap<String, Integer>();
        for (var address : newView.getMembers()) {
            var memberId = Utils.extractRaftId(address);
            if (memberId != null && !address.equals(local_addr)) {
                addresses.put(memberId, address);
                formatLevels.put(memberId, Dialect.announcedBy(address));
            }
        }
        bound().onView(formatLevels);
    }

    private void receive(Message message) {
        try {
            var envelope = EnvelopeCodec.decode(
                    message.getArray(),
                    message.getOffset(),
                    message.getLength(),
                    dialect().versions());
            if (!isFrom(envelope.from(), message.src())) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "ignoring a consensus message from {0}, which claims to come from member {1}",
                        message.src(),
                        envelope.from());
            } else if (envelope.to().equals(raft_id)) {
                addresses.put(envelope.from(), message.src());
                bound().onMessage(envelope, Dialect.announcedBy(message.src()));
            }
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "consensus message from " + message.src() + " was not understood and is ignored",
                    e);
        }
    }

    /**
     * Returns whether the sender of a message is the member that the message names. Otherwise a member could redirect messages
     * for another member to itself.
     */
    private static boolean isFrom(String memberId, Address source) {
        return source instanceof ExtendedUUID && memberId.equals(Utils.extractRaftId(source));
    }

    private Receiver bound() {
        return Objects.requireNonNull(receiver, "bind first");
    }

    private Dialect dialect() {
        return Objects.requireNonNull(dialect, "bind first");
    }

    private MemberState memberState() {
        var current = receiver;
        return current == null ? MemberState.NONE : current.memberState();
    }

    // ---- Values for JGroups' tools ----

    @Override
    public String role() {
        return memberState().role();
    }

    @Override
    public @Nullable Address leader() {
        return addressOf(memberState().leader());
    }

    @Override
    public boolean isLeader() {
        return raft_id != null && raft_id.equals(memberState().leader());
    }

    @Override
    public long currentTerm() {
        return memberState().term();
    }

    @Override
    public long commitIndex() {
        return memberState().commitIndex();
    }

    @Override
    public long lastAppended() {
        return memberState().lastIndex();
    }

    @Override
    public List<String> members() {
        // Before the log contains any voters, the configured members.
        var voters = memberState().voters();
        return voters.isEmpty() ? new ArrayList<>(super.members()) : voters;
    }

    @Override
    public int majority() {
        return members().size() / 2 + 1;
    }

    // ---- Operations of JGroups-raft that would bypass the replica ----

    @Override
    public CompletableFuture<byte[]> setAsync(byte[] buffer, int offset, int length, Options options) {
        throw notHere("writes go through the replica");
    }

    @Override
    public CompletableFuture<byte[]> setAsync(
            byte[] buffer, int offset, int length, boolean internal, Options options) {
        throw notHere("writes go through the replica");
    }

    @Override
    public CompletableFuture<byte[]> getAsync(byte[] buffer, int offset, int length, Options options) {
        throw notHere("reads go through the replica's read rounds; those of JGroups-raft are stale and lose writes");
    }

    @Override
    public CompletableFuture<byte[]> addServer(String name) {
        throw notHere("change the membership through the HTTP interface of the cluster");
    }

    @Override
    public CompletableFuture<byte[]> removeServer(String name) {
        throw notHere("change the membership through the HTTP interface of the cluster");
    }

    @Override
    public CompletableFuture<Void> snapshotAsync() {
        throw notHere("create snapshots through the HTTP interface of the cluster");
    }

    @Override
    public long createNewTerm() {
        throw notHere("only an election begins a new term");
    }

    @Override
    public RAFT setLeaderAndTerm(@Nullable Address leader, long term) {
        throw notHere("only an election determines the leader");
    }

    @Override
    public int trySetLeaderAndTerm(@Nullable Address leader, long term) {
        throw notHere("only an election determines the leader");
    }

    @Override
    protected RAFT changeRole(Role role) {
        throw notHere("only an election determines the leader");
    }

    private static UnsupportedOperationException notHere(String instead) {
        return new UnsupportedOperationException(instead);
    }
}
