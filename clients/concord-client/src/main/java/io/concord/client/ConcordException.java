package io.concord.client;

import org.jspecify.annotations.Nullable;

/** Signals that the cluster did not carry out a request as asked. The subclass says whether anything was changed. */
public abstract sealed class ConcordException extends RuntimeException
        permits RefusedException, UnavailableException, IndeterminateException {
    private static final long serialVersionUID = 1;

    ConcordException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
