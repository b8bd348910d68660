package io.concord.jcache.api;

import javax.cache.CacheException;

/**
 * Signals that a key cannot be stored, because other JVMs could not recognize it or because it is too large. An example is an
 * object without {@code equals}. The cache has no entry with this key, and nothing was sent. The message says what to do.
 */
public final class UnsupportedKeyException extends CacheException {
    private static final long serialVersionUID = 1;

    public UnsupportedKeyException(String message) {
        super(message);
    }

    public UnsupportedKeyException(String message, Throwable cause) {
        super(message, cause);
    }
}
