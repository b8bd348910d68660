package io.concord.jcache;

import io.concord.core.protocol.client.InstanceReport;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.NearCacheStatistics;
import io.concord.jcache.api.OnUnavailable;
import io.concord.jcache.api.ResultPolicy;
import io.concord.jcache.event.CacheListeners;
import io.concord.jcache.local.LocalEntries;
import io.concord.jcache.local.LocalSearch;
import io.concord.jcache.local.Subscription;
import io.concord.jcache.management.Reporter;
import io.concord.jcache.operation.Call;
import io.concord.jcache.operation.ResultEntries;
import io.concord.jcache.result.ResultState;
import io.concord.settings.NearSettings;
import java.util.Locale;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/** Creates the {@link CachedResults} of one cache. Those with local values share them. Thread-safe. */
final class ResultsFactory {
    private final ConcordCacheManager manager;
    private volatile @Nullable Subscription subscription;

    ResultsFactory(ConcordCacheManager manager) {
        this.manager = manager;
    }

    CachedResults make(ClusteredCache<Object, Object> cache, Call<Object, Object> background, ResultPolicy policy) {
        var settings = cache.open().settings();
        var entries = new ResultEntries(
                cache, background, policy.keyPrefix(), manager.localCaches.stamps(), settings.keepsEntries());
        var mode = settings.mode(policy);
        if (mode.isLocal() && !entries.hasLoaderOrWriter()) {
            if (cache.open()
                    .configuration()
                    .copy()
                    .getCacheEntryListenerConfigurations()
                    .iterator()
                    .hasNext()) {
                warn(CacheListeners.unheard(cache.getName()));
            }
            var values = new LocalEntries(
                    entries,
                    subscription(cache.open()),
                    settings.current(),
                    mode.onUnavailable() == OnUnavailable.STALE);
            var activity = cache.open().wiring().statistics().activity();
            activity.answerWith(new LocalSearch(values, activity)::answer);
            var state = new ResultState(values, policy, manager.evictionRetries);
            values.deliverFrom(state);
            return new LocalResults(cache, entries, values, state);
        }
        if (mode.isLocal()) {
            warn("values=local has no effect on cache '" + cache.getName() + "': it has a loader or a writer");
        }
        settings.noteShared();
        cache.open().wiring().store().opening().endDelay();
        return new ClusteredResults(cache, entries, new ResultState(entries, policy, manager.evictionRetries));
    }

    private static void warn(String message) {
        System.getLogger(ResultsFactory.class.getName()).log(System.Logger.Level.WARNING, message);
    }

    /** Refuses a listener, which would hear nothing of local values. */
    void requireSharedValues(String cache) {
        if (subscription != null) {
            throw new CacheException(CacheListeners.unheard(cache));
        }
    }

    private synchronized Subscription subscription(OpenCache<?, ?> open) {
        var made = subscription;
        if (made == null) {
            var store = open.wiring().store();
            made = new Subscription(
                    manager.localCaches,
                    store.namespace(),
                    store.opening(),
                    open.settings().current());
            open.wiring().statistics().countEvictionsBy(made.cache()::evictions);
            made.cache().countIn(open.wiring().statistics().activity());
            subscription = made;
        }
        return made;
    }

    /** Returns the counters of the local values, or those of the near cache if there are none. */
    NearCacheStatistics statistics(NearCacheStatistics ofNearCache) {
        var made = subscription;
        return made == null ? ofNearCache : made.cache();
    }

    void reportTo(Reporter reporter, OpenCache<?, ?> open) {
        reporter.add(
                open.wiring().store().namespace(), open.wiring().statistics().activity(), () -> status(open));
    }

    private Reporter.Status status(OpenCache<?, ?> open) {
        var made = subscription;
        boolean isLocal = made != null && !made.isTooOld();
        var near = open.settings().current().nearCache();
        var shared =
                near == NearSettings.Mode.OFF ? "shared" : "near-" + near.name().toLowerCase(Locale.ROOT);
        return new Reporter.Status(
                isLocal ? InstanceReport.Cache.LOCAL : shared,
                open.settings().describe(isLocal, open.wiring().expiry().isFixed()),
                made == null ? 0 : made.cache().localEntries(),
                open.lifeCycle().isClosed());
    }

    synchronized void close() {
        if (subscription != null) {
            subscription.close();
        }
    }
}
