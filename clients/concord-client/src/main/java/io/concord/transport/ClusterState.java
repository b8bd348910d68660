package io.concord.transport;

/** Whether the cluster serves a connection, as {@link Liveness} judges it. */
public enum ClusterState {
    UNKNOWN,
    SERVES,
    UNAVAILABLE,
    REFUSES_TOKEN
}
