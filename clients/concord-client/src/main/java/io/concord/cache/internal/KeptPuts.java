package io.concord.cache.internal;

import io.concord.jcache.api.CachedResults;

/** Tells an adapter that a cache has {@code preset=shared}. The engine's {@link CachedResults} implement it. */
public interface KeptPuts {
    /** Returns whether the application relies on each put, so that a put that is not stored must throw. */
    boolean keepsPuts();

    static boolean in(CachedResults results) {
        return results instanceof KeptPuts own && own.keepsPuts();
    }
}
