package io.concord.jcache.api;

import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/** Signals that the cluster did not carry out an operation as asked. The subclass says whether anything was changed. */
public abstract sealed class ConcordCacheException extends CacheException
        permits RefusedException, UnavailableException, IndeterminateException {
    private static final long serialVersionUID = 1;

    ConcordCacheException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
