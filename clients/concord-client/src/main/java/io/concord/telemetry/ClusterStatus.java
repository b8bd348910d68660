package io.concord.telemetry;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The cluster as one node sees it.
 *
 * @param node the id of that node
 * @param leader the leader's id; empty if no node that answers knows a leader
 * @param term the Raft term, which rises with each election
 * @param members all voters and the connected learners, ordered by id
 * @param store the node's copy of the store
 */
public record ClusterStatus(String node, Optional<String> leader, long term, List<Member> members, Store store) {
    /** Copies the members. */
    public ClusterStatus {
        members = List.copyOf(members);
    }

    /**
     * A member of the cluster.
     *
     * @param id its id
     * @param address its peer address, which is no endpoint for clients
     * @param voter false for a learner
     * @param reachable whether the answering node reaches it
     */
    public record Member(String id, String address, boolean voter, boolean reachable) {}

    /**
     * The size of a node's store, and its latest snapshot.
     *
     * @param memoryBytes the approximate memory that the store uses
     * @param memoryBytesMax the limit of that memory
     * @param entries the number of entries; empty unless the token may read all namespaces
     * @param appliedIndex the last index of the Raft log that the node has applied
     * @param snapshotIndex the last index in its latest snapshot; 0 if it has none, empty if its release does not report that
     */
    public record Store(
            long memoryBytes,
            long memoryBytesMax,
            OptionalLong entries,
            long appliedIndex,
            OptionalLong snapshotIndex) {}
}
