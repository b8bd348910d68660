package io.concord.server.raft.node;

import io.concord.core.doctor.Fault;
import io.concord.core.state.Keyspace;
import io.concord.raft.replica.ReplicaStatus;
import io.concord.server.config.HostPort;
import io.concord.server.config.Member;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.member.FailStop;
import io.concord.server.raft.requests.Quorum;
import io.concord.server.service.Cluster;
import io.concord.server.service.ClusterStatus;
import io.concord.server.service.MemberReport;
import io.concord.server.service.MemberStatus;
import io.concord.server.service.UnavailableException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** This node's knowledge of the cluster: from its replica, from the group's view, and from the reports of the members. */
final class RaftCluster implements Cluster, Quorum {

    /** The minimum time without progress that counts as a standstill: a disk that needs so long for a write counts as hanging. */
    private static final Duration STANDSTILL_MIN = Duration.ofSeconds(5);

    private final NodeConfig config;
    private final Supplier<ReplicaStatus> replica;
    private final Function<String, Optional<HostPort>> seenAt;
    private final Keyspace keyspace;
    private final FailStop failStop;
    private final DigestWatch digests;
    private final LongSupplier standstillMillis;
    private final OtherMembers others;
    private final MemoryLimits memory;
    private final String version;
    private final int formatLevel;
    private volatile List<Fault> secondProcesses = List.of();

    RaftCluster(
            NodeConfig config,
            Supplier<ReplicaStatus> replica,
            Function<String, Optional<HostPort>> seenAt,
            Keyspace keyspace,
            FailStop failStop,
            DigestWatch digests,
            LongSupplier standstillMillis,
            LongSupplier freeBytes,
            String version,
            int formatLevel) {
        this.config = config;
        this.replica = replica;
        this.seenAt = seenAt;
        this.keyspace = keyspace;
        this.failStop = failStop;
        this.digests = digests;
        this.standstillMillis = standstillMillis;
        this.others = new OtherMembers(config.nodeId());
        this.memory = new MemoryLimits(config, replica, keyspace, freeBytes, others);
        this.version = version;
        this.formatLevel = formatLevel;
    }

    @Override
    public int reachable() {
        var now = replica.get();
        return (int) reachableIds().stream().filter(id -> hasVote(now, id)).count();
    }

    /** Returns whether enough voters for an election can be reached. A known leader proves that, whatever the view says. */
    @Override
    public boolean isReachable() {
        var now = replica.get();
        return now.leader() != null
                || reachable() >= (isFounding(now) ? voters(now).size() : majority());
    }

    @Override
    public UnavailableException unreachable() {
        var reason = isFounding(replica.get())
                ? "waiting for all members to create the cluster; nothing happened"
                : Quorum.super.unreachable().getMessage();
        return UnavailableException.noLeader(reason + status().absentees());
    }

    private static boolean isFounding(ReplicaStatus now) {
        return now.membership().cluster() == null && now.voter();
    }

    @Override
    public int majority() {
        return voters(replica.get()).size() / 2 + 1;
    }

    @Override
    public long undecidedEntries() {
        return replica.get().undecidedEntries();
    }

    /** Returns whether a member is a voter. False for a learner, and for a voter that has lost its disk. */
    boolean isVoter(String id) {
        return status().members().stream()
                .anyMatch(member -> member.voter() && member.id().equals(id));
    }

    boolean leads() {
        return replica.get().leads();
    }

    @Override
    public Optional<String> failure() {
        return failStop.reason();
    }

    @Override
    public Optional<Duration> standstill() {
        var usual = config.raft().electionTimeout().multipliedBy(2);
        return Optional.of(Duration.ofMillis(standstillMillis.getAsLong()))
                .filter(since -> since.compareTo(usual) > 0 && since.compareTo(STANDSTILL_MIN) > 0);
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.ofNullable(replica.get().obstacle());
    }

    @Override
    public Optional<String> alarm() {
        return digests.alarm();
    }

    @Override
    public long readyLagEntriesMax() {
        return config.readyLagEntriesMax();
    }

    @Override
    public List<Fault> faultsOfOthers() {
        return Stream.of(
                        secondProcesses.stream(),
                        voters(replica.get()).stream().flatMap(others::faultsOf),
                        memory.faults(localReport()))
                .flatMap(faults -> faults)
                .toList();
    }

    void noteSecondProcesses(List<Fault> found) {
        secondProcesses = found;
    }

    void received(String member, List<Fault> faults) {
        others.received(member, faults);
    }

    @Override
    public ClusterStatus status() {
        var now = replica.get();
        var local = localReport();
        var clusterId = now.membership().cluster();
        return new ClusterStatus(
                config.nodeId(),
                config.clusterName(),
                Optional.ofNullable(clusterId).map(Object::toString),
                Optional.ofNullable(now.leader()).filter(leader -> failure().isEmpty()),
                now.term(),
                majority(),
                now.formatLevel(),
                now.confirmed(),
                local,
                memoryBytesMax(),
                members(now, local));
    }

    @Override
    public long snapshotIndex() {
        return replica.get().snapshotIndex();
    }

    MemberReport localReport() {
        var view = keyspace.view();
        var now = replica.get();
        var checkpoint = digests.newest();
        return new MemberReport(
                config.nodeId(),
                now.role().name().toLowerCase(Locale.ROOT),
                now.leader() == null ? "" : now.leader(),
                now.term(),
                now.commitIndex(),
                now.appliedIndex(),
                now.lastIndex(),
                view.revision(),
                view.entryCount(),
                view.bytes(),
                view.memoryBytes(),
                memory.ownMemoryBytesMax(view.memoryBytes()),
                ManagementFactory.getRuntimeMXBean().getUptime(),
                version,
                checkpoint.index(),
                checkpoint.digest());
    }

    void received(MemberReport report) {
        others.received(report);
        digests.reported(report.id(), new DigestWatch.Checkpoint(report.checkpointIndex(), report.checkpointDigest()));
    }

    void connected(Map<String, Integer> formatLevels) {
        others.connected(formatLevels);
    }

    @Override
    public long memoryBytesMax() {
        return memory.memoryBytesMax();
    }

    @Override
    public boolean isDiskNearlyFull() {
        return memory.isDiskNearlyFull();
    }

    OptionalLong newHistoryShare() {
        return memory.newHistoryShare();
    }

    private List<MemberStatus> members(ReplicaStatus now, MemberReport local) {
        var reachable = reachableIds();
        var leaderCommit = leaderCommit(now);
        var ids = new TreeSet<>(voters(now));
        ids.addAll(reachable);
        return ids.stream()
                .map(id -> {
                    var report = id.equals(local.id()) ? Optional.of(local) : others.lastReport(id);
                    var lag = leaderCommit.flatMap(commit -> report.filter(known -> reachable.contains(id))
                            .filter(known -> id.equals(local.id()) || others.hasReportedSinceJoining(id))
                            .map(known -> lag(known, now, commit)));
                    return new MemberStatus(
                            id,
                            addressOf(id),
                            hasVote(now, id),
                            awaitsVote(now, id),
                            reachable.contains(id),
                            formatLevelOf(id),
                            report,
                            lag);
                })
                .sorted(Comparator.comparing(MemberStatus::id))
                .toList();
    }

    /** The leader is compared with its own report. That report is older than the commit index in its last heartbeat. */
    private static long lag(MemberReport report, ReplicaStatus now, long leaderCommit) {
        long committed = report.id().equals(now.leader()) ? report.commitIndex() : leaderCommit;
        return Math.max(0, committed - report.appliedIndex());
    }

    private boolean hasVote(ReplicaStatus now, String id) {
        if (id.equals(config.nodeId())) {
            return now.voter();
        }
        return voters(now).contains(id) && !now.membership().isVacant(id) && !isLearner(others.lastReport(id));
    }

    private boolean awaitsVote(ReplicaStatus now, String id) {
        var clusterExists = now.membership().cluster() != null || now.leader() != null;
        return clusterExists && voters(now).contains(id) && (!hasVote(now, id) || mayBeEmpty(now, id));
    }

    /** An empty member that may found a cluster takes itself for a voter until it has the first entry. */
    private boolean mayBeEmpty(ReplicaStatus now, String id) {
        if (id.equals(config.nodeId())) {
            return now.lastIndex() == 0;
        }
        var hasData = others.hasReportedSinceJoining(id)
                && others.lastReport(id)
                        .filter(report -> report.lastIndex() > 0)
                        .isPresent();
        return others.formatLevels().containsKey(id) && !hasData;
    }

    /** Returns whether a member reports that it is a learner. A voter that has lost its disk does so, too. */
    private static boolean isLearner(Optional<MemberReport> report) {
        return report.filter(known -> known.role().equals("learner")).isPresent();
    }

    /**
     * Returns the newest index that the leader says is committed; empty if this node follows no leader. The index comes from
     * consensus messages and not from the leader's report, which needs the group's view: after a pause, the leader is back
     * seconds before it is in the view again.
     */
    private static Optional<Long> leaderCommit(ReplicaStatus now) {
        return now.leader() == null || now.leaderCommitIndex() < 0
                ? Optional.empty()
                : Optional.of(now.leaderCommitIndex());
    }

    /** Returns the voters in the log or, before the log has any, the configured members. */
    private List<String> voters(ReplicaStatus now) {
        var voters = now.membership().voterIds();
        return voters.isEmpty() ? config.members().stream().map(Member::id).toList() : voters;
    }

    private Optional<Integer> formatLevelOf(String id) {
        return id.equals(config.nodeId())
                ? Optional.of(formatLevel)
                : Optional.ofNullable(others.formatLevels().get(id));
    }

    private Set<String> reachableIds() {
        var reachable = new HashSet<>(others.formatLevels().keySet());
        reachable.add(config.nodeId());
        return reachable;
    }

    /**
     * Returns the address at which a member was last seen. The configured one may be older than the member's last start, and is
     * used only if the member was not seen.
     */
    private String addressOf(String id) {
        if (id.equals(config.nodeId())) {
            return config.self().peerAddress().orElseThrow().toString();
        }
        return seenAt.apply(id).or(() -> configured(id)).map(HostPort::toString).orElse("");
    }

    private Optional<HostPort> configured(String id) {
        return config.members().stream()
                .filter(member -> member.id().equals(id))
                .findFirst()
                .flatMap(Member::address);
    }
}
