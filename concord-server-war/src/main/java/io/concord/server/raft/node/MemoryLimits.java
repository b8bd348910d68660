package io.concord.server.raft.node;

import io.concord.core.doctor.Fault;
import io.concord.core.doctor.NodeChecks;
import io.concord.core.state.Keyspace;
import io.concord.raft.replica.ReplicaStatus;
import io.concord.server.config.NodeConfig;
import io.concord.server.service.MemberReport;
import io.concord.server.service.cache.KeptCaches;
import io.concord.server.service.cache.MemoryShares;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The memory that the state and its history may use. The member with the lowest limit decides. */
record MemoryLimits(
        NodeConfig config,
        Supplier<ReplicaStatus> replica,
        Keyspace keyspace,
        LongSupplier freeBytes,
        OtherMembers others) {
    /**
     * Free space below which a member whose snapshots fail stops the growth of the store. It is enough for what can be written
     * until the others get its next report.
     */
    private static final long LOG_BYTES_LEFT_MIN = 64 << 20;

    /** The history shrinks by this much in one tick at most, so that other commands do not wait. */
    private static final long HISTORY_STEP_BYTES = 4L << 20;

    long memoryBytesMax() {
        return others.freshReports()
                .mapToLong(MemberReport::memoryBytesMax)
                .reduce(
                        Math.min(
                                configuredMemoryBytesMax(),
                                ownMemoryBytesMax(keyspace.view().memoryBytes())),
                        Math::min);
    }

    boolean isDiskNearlyFull() {
        return lacksDiskFor(keyspace.view().memoryBytes())
                || others.freshReports().anyMatch(MemoryLimits::lacksDisk);
    }

    /** Returns a fault for each member whose disk or memory makes the cluster refuse writes. */
    Stream<Fault> faults(MemberReport local) {
        return Stream.concat(Stream.of(local), others.freshReports()).flatMap(report -> fault(report).stream());
    }

    private Optional<Fault> fault(MemberReport member) {
        if (lacksDisk(member)) {
            return Optional.of(NodeChecks.diskFull(member.id()));
        }
        var view = keyspace.view();
        var shares = MemoryShares.of(view, member.memoryBytesMax());
        if (shares.firm() > shares.limit()) {
            return Optional.of(NodeChecks.memoryFull(member.id()));
        }
        return shares.roomForKeptCaches() <= 0 && KeptCaches.exist(view)
                ? Optional.of(NodeChecks.memoryFullForCaches(member.id()))
                : Optional.empty();
    }

    /**
     * Returns the memory that the history may use, or nothing if that has not changed. The smallest member decides.
     * A full disk lowers the limit of its member to just below the state. That only keeps the share from growing: it must not cost
     * history.
     */
    OptionalLong newHistoryShare() {
        var view = keyspace.view();
        long present = view.historyView().bytesMax();
        long wanted = others.freshReports()
                .mapToLong(report -> lacksDisk(report)
                        ? present
                        : MemoryShares.of(view, report.memoryBytesMax()).historyMax())
                .reduce(MemoryShares.of(view, configuredMemoryBytesMax()).historyMax(), Math::min);
        long share = Math.max(wanted, view.historyView().bytes() - HISTORY_STEP_BYTES);
        return share == present ? OptionalLong.empty() : OptionalLong.of(share);
    }

    private long configuredMemoryBytesMax() {
        return config.limits().memoryBytesMax(Runtime.getRuntime().maxMemory());
    }

    /**
     * Returns how much memory the state may use on this member. If its snapshots fail and the disk has no space for the state and
     * more of the log, that is less than the state uses now. So all members refuse writes that add data, before they run out of
     * space one after the other, and while a snapshot fits again after a few deletions.
     */
    long ownMemoryBytesMax(long state) {
        return lacksDiskFor(state) ? Math.max(0, state - 1) : configuredMemoryBytesMax();
    }

    private boolean lacksDiskFor(long state) {
        return replica.get().snapshotFailed() && freeBytes.getAsLong() < state + LOG_BYTES_LEFT_MIN;
    }

    private static boolean lacksDisk(MemberReport report) {
        return report.memoryBytesMax() == Math.max(0, report.memoryBytes() - 1);
    }
}
