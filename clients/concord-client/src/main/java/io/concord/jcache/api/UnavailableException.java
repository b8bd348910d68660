package io.concord.jcache.api;

import org.jspecify.annotations.Nullable;

/**
 * Signals that an operation did not happen; a retry is safe. The message names the endpoints that were tried and why each did not
 * serve, or says that the thread was interrupted before it changed anything.
 */
public final class UnavailableException extends ConcordCacheException {
    private static final long serialVersionUID = 1;

    public UnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
