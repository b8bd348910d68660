package io.concord.server.service;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.ProblemReason;

/** The outcome is unknown: the operation may have happened or may still happen. Retry only with the same request id. */
public final class IndeterminateException extends RequestFailure {
    private static final long serialVersionUID = 1L;

    public IndeterminateException(String message) {
        super(ErrorCode.TIMEOUT, message);
    }

    public IndeterminateException(ProblemReason reason, String message) {
        super(ErrorCode.TIMEOUT, reason, message);
    }
}
