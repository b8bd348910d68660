package io.concord.cache.internal;

import io.concord.jcache.api.Outage;
import io.concord.jcache.api.ResultMode;
import io.concord.jcache.api.ResultPolicy;
import java.util.Optional;

/**
 * The rule for outages that all adapters share. Unless a cache has {@code on-unavailable=fail}, only the operations that are under way
 * when an outage begins wait in vain. After that, reads find nothing at once, and the engine resends the writes as evictions.
 */
public abstract class OutagePolicy implements ResultPolicy {
    protected final String name;
    private final ResultMode mode;
    private final Outage outage;

    protected OutagePolicy(String name, ResultMode mode, Outage outage) {
        this.name = name;
        this.mode = mode;
        this.outage = outage;
    }

    @Override
    public final Optional<ResultMode> mode() {
        return Optional.of(mode);
    }

    @Override
    public final boolean isOffline() {
        return !mode.needsCluster() && outage.isPresent();
    }

    /** Returns whether the failure is that of an outage, and the caller may continue without the cluster. */
    protected final boolean isToleratedOutage(Throwable failure) {
        return !mode.needsCluster() && noteOutage(failure);
    }

    /** Returns whether the failure is that of an outage, and records its beginning. */
    protected final boolean noteOutage(Throwable failure) {
        return outage.explains(name, failure);
    }
}
