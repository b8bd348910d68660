package io.concord.jcache.api;

import org.jspecify.annotations.Nullable;

/**
 * Signals that the outcome of a write is unknown. Either the deadline passed before an answer came,
 * or the waiting thread was interrupted. The message says which. After a deadline, it also names the endpoints that were tried
 * and why each did not answer.
 */
public final class IndeterminateException extends ConcordCacheException {
    private static final long serialVersionUID = 1;

    public IndeterminateException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
