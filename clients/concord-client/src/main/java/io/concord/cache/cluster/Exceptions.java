package io.concord.cache.cluster;

import io.concord.jcache.api.ConcordCacheException;
import io.concord.jcache.api.IndeterminateException;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.UnavailableException;
import io.concord.transport.runtime.Failure;

/** Converts the failures of a connection to the exceptions of JCache. */
public final class Exceptions {
    private Exceptions() {}

    public static ConcordCacheException of(Failure failure) {
        return switch (failure.effect()) {
            case REFUSED -> new RefusedException(failure.code(), failure.message());
            case UNAVAILABLE -> new UnavailableException(failure.message(), null);
            case INDETERMINATE -> new IndeterminateException(failure.message(), null);
        };
    }
}
