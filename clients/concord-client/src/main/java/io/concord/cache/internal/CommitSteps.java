package io.concord.cache.internal;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lets an adapter tie the changes of a method to a transaction that begins and ends within the method's call. */
public interface CommitSteps {
    /**
     * Lets the transaction of the call evict a key at its end. Until then, the transaction does not use the cached value. Neither the
     * cache's writer nor its statistics see this eviction.
     *
     * @param key null for all keys
     */
    void evictAtEnd(@Nullable Object key);

    /** Completes when the cache can announce a change. Asks the cluster unless the cache is relayed and has a lease. Fails in an outage. */
    CompletionStage<?> whenReachable();
}
