package io.concord.cache.internal;

import java.util.concurrent.CompletionStage;

/** Lets an adapter wait for the lease of a local cache as a read does. */
public interface LeaseWait {
    /** Like {@link io.concord.jcache.api.CachedResults#whenReady}, but also completes when a read would stop waiting. */
    CompletionStage<?> whenReadyOrLate();
}
