package io.concord.client;

/**
 * Whether the cluster serves a client; see {@link Concord#onConnectionState}. The state does not say whether a lock or a lease is
 * lost: {@link HeldLock#lost} and {@link Lease#lost} do.
 */
public enum ConnectionState {
    /** No member has answered yet. The client never returns to this state. */
    CONNECTING,

    /** A member serves the client. A move to another member does not change the state. */
    CONNECTED,

    /** For some seconds, no member has answered, or those that answer have no majority. The client keeps trying. */
    UNAVAILABLE,

    /**
     * The cluster refuses the client's token, for example because it is expired or revoked. The client keeps asking its token file
     * or supplier for another one.
     */
    TOKEN_REFUSED
}
