package io.concord.client;

import org.jspecify.annotations.Nullable;

/**
 * Signals that the outcome of a change is unknown. Either no answer came in time, or the waiting
 * thread was interrupted. The client has already sent the change several times, and the cluster has carried it out at most once.
 */
public final class IndeterminateException extends ConcordException {
    private static final long serialVersionUID = 1;

    public IndeterminateException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
