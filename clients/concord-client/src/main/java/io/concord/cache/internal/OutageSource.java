package io.concord.cache.internal;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.Outage;

/** A cache manager that can know of an outage before the first call of an adapter. */
public interface OutageSource {
    Outage outageForAdapter();

    /** Returns the object that an adapter keeps for all its caches of this manager. */
    static Outage of(ConcordCaches manager) {
        return manager instanceof OutageSource source ? source.outageForAdapter() : new Outage(manager::pingAsync);
    }
}
