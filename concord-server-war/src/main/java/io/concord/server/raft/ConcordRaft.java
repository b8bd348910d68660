package io.concord.server.raft;

import io.concord.core.doctor.Fault;
import io.concord.core.doctor.NodeChecks;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Entry;
import io.concord.raft.consensus.Settings;
import io.concord.raft.replica.ReplicaStatus;
import io.concord.raft.replica.SnapshotInterval;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.FileDisk;
import io.concord.server.config.HostPort;
import io.concord.server.raft.member.FailStop;
import io.concord.server.raft.member.MemberObserver;
import io.concord.server.raft.member.MemberSetup;
import io.concord.server.raft.member.RaftMember;
import io.concord.server.raft.peers.Dialect;
import io.concord.server.raft.peers.PeerChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.annotations.MBean;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.election.BaseElection;
import org.jgroups.raft.Options;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/**
 * The {@code RAFT} protocol of JGroups-raft with Concord's election, replication and log. It runs any {@link StateMachine} behind
 * a {@code RaftHandle}, and replaces {@code RAFT}, {@code ELECTION} and {@code REDIRECT} in a stack. {@link RaftMember} describes
 * the operations.
 *
 * <p>A Concord node {@linkplain #open opens} it with its own storage. Otherwise it keeps its files below {@code log_dir} until the
 * channel closes, and reads {@code raft_id}, {@code members}, {@code log_prefix} and {@code max_log_size}. It always syncs. It has no
 * {@code Log} of the library, so {@link #log} is null. Other messages on the channel must not have the flag {@code NO_FC}.
 */
@MBean(description = "Raft consensus of Concord")
public final class ConcordRaft extends RAFT {
    private static final long ELECTION_MILLIS = 1_000;

    static {
        ClassConfigurator.add(ConsensusHeader.MAGIC_ID, ConsensusHeader.class);
    }

    private final RoleListeners roles = new RoleListeners();
    private volatile FormatVersions versions = FormatVersions.CURRENT;
    private volatile @Nullable MemberLink link;

    // Guarded by this.
    private boolean started;
    private @Nullable DurableStorage ownStorage;

    /** Called by JGroups when it reads the stack. */
    public ConcordRaft() {
        id = RAFT_ID;
    }

    /**
     * Restores the state machine from the caller's storage. The caller starts and closes the member. Must be called after the
     * state machine is set, and before the channel connects.
     */
    public RaftMember open(MemberSetup setup) {
        var opened = new MemberLink(this, setup, roles::changed);
        versions = setup.versions();
        link = opened;
        return opened.member();
    }

    /** Returns where the transport saw a member last; empty if the member was never seen, or not for a long time. */
    public Optional<HostPort> seenAt(String memberId) {
        return placeOf(opened().addressOf(memberId));
    }

    /** Returns a fault for each other member that has two processes. */
    public List<Fault> secondProcesses() {
        return opened().senders().overlapping().entrySet().stream()
                .map(member -> NodeChecks.secondProcess(
                        member.getKey(),
                        member.getValue().stream()
                                .map(address ->
                                        placeOf(address).map(HostPort::toString).orElse("an unknown address"))
                                .toList()))
                .toList();
    }

    private Optional<HostPort> placeOf(@Nullable Address address) {
        return address != null
                        && down_prot.down(new Event(Event.GET_PHYSICAL_ADDRESS, address)) instanceof IpAddress place
                ? Optional.of(HostPort.of(place.getIpAddress(), place.getPort()))
                : Optional.empty();
    }

    // ---- Life cycle ----

    @Override
    public void init() throws Exception {
        super.init();
        stack.getChannel().addAddressGenerator(() -> Dialect.address(versions.newestLevel()));
    }

    @Override
    public synchronized void start() {
        if (stack.findProtocol(BaseElection.class) != null) {
            throw new IllegalStateException(
                    "ConcordRaft has its own election; remove ELECTION or ELECTION2 from the stack");
        }
        started = true;
        openOwnStorage();
    }

    @Override
    public synchronized RAFT stateMachine(StateMachine machine) {
        if (link != null) {
            throw new IllegalStateException("the state machine is in use already; give each one a channel of its own");
        }
        state_machine = machine;
        openOwnStorage();
        return this;
    }

    /** Starts a member outside a Concord node, once the protocol has started and the state machine is set. */
    private void openOwnStorage() {
        if (link != null || !started || state_machine == null) {
            return;
        }
        log_name = createLogName(log_prefix == null ? raft_id : log_prefix, "concord");
        var founders = super.members();
        var origin = new DurableStorage.Origin(raft_id, UUID.randomUUID(), founders.contains(raft_id));
        try {
            var storage = DurableStorage.open(new FileDisk(Path.of(log_name)), origin, DurableStorage.Options.DEFAULT);
            ownStorage = storage;
            var failStop = new FailStop(stack.getChannel()::close);
            open(new MemberSetup(
                            storage,
                            founders,
                            Settings.of(ELECTION_MILLIS),
                            SnapshotInterval.fixed(max_log_size),
                            versions,
                            ForkJoinPool.commonPool(),
                            failStop,
                            new MemberObserver() {}))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("the log in " + log_name + " cannot be used", e);
        }
        if (view != null) {
            handleView(view);
        }
    }

    @Override
    public void stop() {
        Optional.ofNullable(link).ifPresent(MemberLink::disconnected);
    }

    @Override
    public synchronized void destroy() {
        if (ownStorage != null) {
            Optional.ofNullable(link).ifPresent(opened -> opened.member().close());
            ownStorage.close();
            ownStorage = null;
        }
    }

    // ---- Messages and views ----

    @Override
    public @Nullable Object up(Message message) {
        return received(message) ? null : up_prot.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        batch.removeIf(this::received, true);
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    /** Takes a message if it belongs to this protocol. Drops it if the member is not open yet. */
    private boolean received(Message message) {
        var isOwn = message.getHeader(id) != null || PeerChannel.carries(message);
        var opened = link;
        if (isOwn && opened != null) {
            opened.receive(message);
        }
        return isOwn;
    }

    @Override
    public Object down(Event event) {
        // Unlike the superclass, does not handle views here: up(Event) already does.
        return down_prot.down(event);
    }

    @Override
    public synchronized void handleView(View newView) {
        view = newView;
        Optional.ofNullable(link).ifPresent(opened -> opened.onView(newView));
    }

    // ---- Operations ----

    @Override
    public CompletableFuture<byte @Nullable []> setAsync(
            byte[] buffer, int offset, int length, @Nullable Options options) {
        return opened().member().setAsync(buffer, offset, length, options);
    }

    @Override
    public CompletableFuture<byte @Nullable []> setAsync(
            byte[] buffer, int offset, int length, boolean internal, @Nullable Options options) {
        if (internal) {
            throw new IllegalArgumentException("an internal command was refused; use addServer or removeServer");
        }
        return setAsync(buffer, offset, length, options);
    }

    @Override
    public CompletableFuture<byte @Nullable []> getAsync(
            byte[] buffer, int offset, int length, @Nullable Options options) {
        return opened().member().getAsync(buffer, offset, length, options);
    }

    @Override
    public CompletableFuture<byte @Nullable []> addServer(String name) {
        return opened().member().addServer(name);
    }

    @Override
    public CompletableFuture<byte @Nullable []> removeServer(String name) {
        return opened().member().removeServer(name);
    }

    @Override
    public CompletableFuture<Void> snapshotAsync() {
        return opened().member().snapshot().thenAccept(index -> {});
    }

    /** The listener runs on the replica's thread, so it must not wait. A candidate counts as a follower. */
    @Override
    public RAFT addRoleListener(RoleChange listener) {
        roles.add(listener);
        return this;
    }

    @Override
    public RAFT remRoleListener(RoleChange listener) {
        roles.remove(listener);
        return this;
    }

    private MemberLink opened() {
        var opened = link;
        if (opened == null) {
            throw new IllegalStateException(
                    "ConcordRaft does not run yet; set a state machine and connect the channel");
        }
        return opened;
    }

    // ---- State ----

    @Override
    public String role() {
        return roles.current().name();
    }

    @Override
    public @Nullable Address leader() {
        return Optional.ofNullable(link)
                .map(opened -> opened.member().leader())
                .map(id -> opened().addressOf(id))
                .orElse(null);
    }

    @Override
    public long currentTerm() {
        return figure(ReplicaStatus::term);
    }

    @Override
    public long commitIndex() {
        return figure(ReplicaStatus::commitIndex);
    }

    @Override
    public long lastAppended() {
        return figure(ReplicaStatus::lastIndex);
    }

    /** Returns the number of entries after the newest snapshot. */
    @Override
    public long logSize() {
        return figure(status -> status.lastIndex() - status.snapshotIndex());
    }

    private long figure(ToLongFunction<ReplicaStatus> figure) {
        var opened = link;
        return opened == null ? 0 : figure.applyAsLong(opened.member().status());
    }

    /** Entries of the protocol itself have no command. Must not be called by the state machine or a listener. */
    @Override
    public void logEntries(ObjLongConsumer<LogEntry> action) {
        for (var entry : opened().member().log().join()) {
            action.accept(
                    new LogEntry(entry.term(), entry.kind() == Entry.Kind.COMMAND ? entry.data() : null),
                    entry.index());
        }
    }

    /** Returns the voters in the log or, before the log has any, the configured members. */
    @Override
    public List<String> members() {
        var voters = link == null
                ? List.<String>of()
                : opened().member().status().membership().voterIds();
        return voters.isEmpty() ? new ArrayList<>(super.members()) : voters;
    }

    @Override
    public int majority() {
        return members().size() / 2 + 1;
    }
}
