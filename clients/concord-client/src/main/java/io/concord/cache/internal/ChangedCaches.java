package io.concord.cache.internal;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.ResultPolicy;
import java.util.List;

/** Tells an adapter which caches it waits for. The engine's own {@link CacheTransaction.Changes} implement this. */
public interface ChangedCaches {
    /** Returns the policy of each cache that has a change. */
    List<ResultPolicy> policies();

    /** Returns whether {@link CacheTransaction#settle} would send changes now. */
    boolean needsSettling();
}
