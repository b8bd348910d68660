package io.concord.client;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a request was not carried out; a retry is safe. The message names the endpoints that were tried and why each did
 * not serve, or says that the thread was interrupted.
 */
public final class UnavailableException extends ConcordException {
    private static final long serialVersionUID = 1;

    public UnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
