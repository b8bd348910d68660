package io.concord.server.http.batch;

import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.SingleRequest;
import io.concord.server.http.audit.RequestLine;
import io.concord.server.service.Caller;

/** The client at the other end of a standing connection. */
final class Peer {
    private final RequestLine line;
    private volatile Caller caller;
    private volatile boolean isDisconnected;

    /** @param handshake the request that opened the connection */
    Peer(RequestLine handshake, Caller caller) {
        // Batches are recorded in the same way, however they arrive.
        this.line = new RequestLine(handshake.address(), handshake.port(), "POST", Routes.BATCH, null);
        this.caller = caller;
    }

    /** Returns what the audit log records of each batch. */
    RequestLine line() {
        return line;
    }

    /** Returns what the audit log records of another request: the same as for HTTP. */
    RequestLine line(SingleRequest single) {
        return new RequestLine(line.address(), line.port(), single.method(), single.path(), single.query());
    }

    Caller caller() {
        return caller;
    }

    /** Sets the caller of a new token. */
    void setCaller(Caller known) {
        caller = known;
    }

    void disconnect() {
        isDisconnected = true;
    }

    boolean isDisconnected() {
        return isDisconnected;
    }
}
