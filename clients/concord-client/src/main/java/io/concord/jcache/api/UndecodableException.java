package io.concord.jcache.api;

import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/**
 * Signals that an entry exists, but this version of the application cannot decode it. Another version or another program wrote
 * it, or its class is not allowed. The message says what cannot be decoded and why, but never shows the value. Nothing was
 * changed.
 */
public final class UndecodableException extends CacheException {
    private static final long serialVersionUID = 1;

    public UndecodableException(String message) {
        super(message);
    }

    public UndecodableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
