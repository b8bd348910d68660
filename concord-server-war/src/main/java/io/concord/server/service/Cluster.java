package io.concord.server.service;

import io.concord.core.doctor.Fault;
import io.concord.core.doctor.Thresholds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The cluster as this node knows it. Answers immediately, also without a leader. */
public interface Cluster {
    ClusterStatus status();

    /** Returns the last index of the Raft log in this node's latest snapshot; 0 if it has none. */
    default long snapshotIndex() {
        return 0;
    }

    /**
     * Returns the memory limit of the state in bytes: the smallest limit among the members that reported recently. A member whose
     * disk is nearly full allows less than the state has.
     */
    long memoryBytesMax();

    /** Returns whether a member that reported recently has too little disk space for a snapshot. */
    default boolean isDiskNearlyFull() {
        return false;
    }

    /** Returns why this node cannot serve requests again without a restart; empty while it is healthy. */
    Optional<String> failure();

    /** Returns how long this node has made no progress, for example because its disk hangs; empty while that time is normal. */
    default Optional<Duration> standstill() {
        return Optional.empty();
    }

    /** Returns why this node cannot catch up with the leader until an operator acts; empty if nothing prevents it. */
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    /** Returns a problem that an operator must look at although the node keeps running; empty if there is none. */
    Optional<String> alarm();

    /** Returns how far this node may be behind while it is ready. */
    default long readyLagEntriesMax() {
        return Thresholds.LAG_ENTRIES_PROBLEM;
    }

    /** Returns the faults that other voters have reported, and the members that have two processes, a full disk or full memory. */
    default List<Fault> faultsOfOthers() {
        return List.of();
    }
}
