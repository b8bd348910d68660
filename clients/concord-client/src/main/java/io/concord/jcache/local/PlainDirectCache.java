package io.concord.jcache.local;

import io.concord.cache.internal.DirectCache;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.Outage;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/** A {@link DirectCache} without a framework. It waits and fails as a local cache of JCache does. */
public final class PlainDirectCache implements DirectCache {
    private final LocalPolicy policy;
    private final CachedResults results;

    public PlainDirectCache(
            ConcordCache<?, ?> cache, Outage outage, @Nullable ToLongBiFunction<Object, Object> weigher) {
        this.policy =
                new LocalPolicy(cache.getName(), cache.resultMode(Optional.empty(), Optional.empty()), outage, weigher);
        this.results = cache.results(policy);
    }

    @Override
    public CachedResults engine() {
        return results;
    }

    @Override
    public CallContext context() {
        return policy;
    }

    @Override
    public void change(Function<CachedResults, CompletionStage<?>> changes) {
        policy.await(changes.apply(results));
    }

    /** See {@link LocalParts#flush}. */
    public Runnable flush() {
        return policy.flush(results);
    }
}
