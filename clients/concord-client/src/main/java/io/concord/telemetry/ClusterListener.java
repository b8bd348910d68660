package io.concord.telemetry;

/** Gets the status of the cluster and its changes, one call at a time. The first status does not count as a change. */
public interface ClusterListener {
    /** Gets each status, after the changes that it shows. */
    default void onStatus(ClusterStatus status) {}

    /** Reports another leader, the loss of the leader, or a leader after a time without one. */
    default void onLeaderChange(ClusterStatus before, ClusterStatus now) {}

    /** Reports that a member has joined or left, or has changed its address, vote or reachability. */
    default void onMembersChange(ClusterStatus before, ClusterStatus now) {}

    /** Takes the place of {@link #onStatus} if no endpoint gives a status. The reason is for people, and names each endpoint. */
    default void onNoStatus(String reason) {}
}
