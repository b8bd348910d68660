package io.concord.server.service;

import io.concord.core.protocol.ErrorCode;

/** The request had no effect; a retry is safe. */
public final class UnavailableException extends RequestFailure {
    private static final long serialVersionUID = 1L;

    private UnavailableException(ErrorCode code, String message) {
        super(code, message);
    }

    /** Returns the failure for a missing leader: too few members are connected, or no election ended in time. */
    public static UnavailableException noLeader(String message) {
        return new UnavailableException(ErrorCode.CLUSTER_NOT_READY, message);
    }

    /** Returns the failure for a node that cannot serve the request now, although the cluster may be healthy. */
    public static UnavailableException notNow(String message) {
        return new UnavailableException(ErrorCode.UNAVAILABLE, message);
    }

    /** Returns the failure for a node that has reached its limit of waiting requests. */
    public static UnavailableException overloaded(String message) {
        return new UnavailableException(ErrorCode.TOO_MANY_REQUESTS, message);
    }

    /** Returns the failure of a node that has dropped its data to make room for the leader's snapshot. */
    public static UnavailableException loadingSnapshot() {
        return notNow("this node is loading the leader's snapshot; retry, or ask another one");
    }
}
