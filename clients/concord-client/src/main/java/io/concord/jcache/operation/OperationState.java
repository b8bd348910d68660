package io.concord.jcache.operation;

import io.concord.cache.CacheEngine;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The state that the calls of one cache share in this instance. */
public final class OperationState {

    final UpdateQueues updates = new UpdateQueues();
    final StaleEntries stale = new StaleEntries();

    private volatile CacheEngine.@Nullable EntryLoads loads;

    /** Call it before the first read of a cache that reads through. */
    public void loadWith(CacheEngine.EntryLoads ofEngine) {
        loads = ofEngine;
    }

    CacheEngine.EntryLoads loads() {
        return Objects.requireNonNull(loads);
    }
}
