package io.concord.cache;

import io.concord.cache.setup.ExpiryRules;
import io.concord.settings.CacheSetting;
import io.concord.cache.internal.Availability;
import io.concord.cache.local.LocalCaches;
import io.concord.cache.local.LocalEntries;
import io.concord.cache.local.LocalSearch;
import io.concord.cache.local.Subscription;
import io.concord.cache.operation.CacheWiring;
import io.concord.cache.operation.Call;
import io.concord.cache.operation.ClusterEntries;
import io.concord.cache.operation.NearReads;
import io.concord.cache.setup.SetupResolver;
import io.concord.cache.shared.SharedValues;
import io.concord.cache.statistics.Reporter;
import io.concord.core.protocol.client.InstanceReport;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.NearCacheStatistics;
import io.concord.jcache.api.OnUnavailable;
import io.concord.jcache.api.ResultMode;
import io.concord.jcache.api.ResultPolicy;
import io.concord.settings.NearSettings;
import java.util.EnumSet;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Assembles the engine for one cache. Each adapter gets its own {@link CachedResults}; those with local values share them. Thread-safe. */
public final class CacheEngine {
    private final ConcordCache<?, ?> cache;
    private final CacheWiring<?, ?> wiring;
    private final SetupResolver settings;
    private final LocalCaches localCaches;
    private final EvictionRetries evictionRetries;
    private final Availability.Connection waits;
    private volatile @Nullable Subscription subscription;

    /** The caches of a manager share the last three arguments. */
    public CacheEngine(
            ConcordCache<?, ?> cache,
            CacheWiring<?, ?> wiring,
            SetupResolver settings,
            LocalCaches localCaches,
            EvictionRetries evictionRetries,
            Availability.Connection waits) {
        this.cache = cache;
        this.wiring = wiring;
        this.settings = settings;
        this.localCaches = localCaches;
        this.evictionRetries = evictionRetries;
        this.waits = waits;
    }

    /** Returns the entrance for one adapter. The steps of {@code background} must run on the threads of the manager. */
    public CachedResults results(ResultPolicy policy, Call<Object, Object> background, NearReads<Object> copies) {
        return results(policy, background, copies, settings.ofLocalValues().expiry());
    }

    /** Returns the entrance for an adapter that may apply the expiry of local values itself. */
    public CachedResults results(
            ResultPolicy policy, Call<Object, Object> background, NearReads<Object> copies, ExpiryRules expiry) {
 var setup = settings.ofLocalValues();
        var cluster = new ClusterEntries(
                cache, background, policy.keyPrefix(), localCaches.stamps(), setup.keepsEntries());
        var local = localEntries(cluster, settings.mode(policy), expiry);
        var state = new ResultState(
                local == null ? cluster : local, policy, evictionRetries, waits, EnumSet.allOf(Safeguard.class));
        state.availability.followLease(localCaches::isLeased);
        if (local == null) {
            settings.noteShared();
            wiring.store().opening().endDelay();
        } else {
            cluster.activity().answerWith(new LocalSearch(local, cluster.activity())::answer);
            local.deliverFrom(state);
        }
        var values = new ValueSwitch(new SharedValues(cluster, copies, state), local, state);
        var parts = new Results.Parts(new ResultParts(cluster, local, state), values, new SharedLoads(state), setup);
        return new Results(parts, policy, false);
    }

    private @Nullable LocalEntries localEntries(ClusterEntries cluster, ResultMode mode, ExpiryRules expiry) {
        if (!mode.isLocal()) {
            return null;
        }
        if (cluster.hasLoaderOrWriter()) {
            System.getLogger(CacheEngine.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "values=local has no effect on cache '" + cache.getName()
                                    + "': it has a loader or a writer");
            return null;
        }
        return new LocalEntries(cluster, subscription(), settings.ofLocalValues(), expiry, mode.onUnavailable() == OnUnavailable.STALE);
    }

    public int unsentEvictions() {
        return evictionRetries.count(cache.getName());
    }

    public boolean hasLocalValues() {
        return subscription != null;
    }

    private synchronized Subscription subscription() {
        var made = subscription;
        if (made == null) {
            made = new Subscription(
                    localCaches, wiring.store().namespace(), wiring.store().opening(), settings.ofLocalValues());
            wiring.statistics().countEvictionsBy(made.cache()::evictions);
            made.cache().countIn(wiring.statistics().activity());
            subscription = made;
        }
        return made;
    }

    /** Returns the counters of the local values, or those of the near cache if there are none. */
    public NearCacheStatistics statistics() {
        var made = subscription;
        return made == null ? wiring.store().near() : made.cache();
    }

    public void reportTo(Reporter reporter) {
        reporter.add(wiring.store().namespace(), wiring.statistics().activity(), this::status);
    }

    private Reporter.Status status() {
        var made = subscription;
        boolean isLocal = made != null && !made.isTooOld();
        var near = settings.ofSharedValues().get(CacheSetting.NEAR_CACHE);
        var shared =
                near == NearSettings.Mode.OFF ? "shared" : "near-" + near.name().toLowerCase(Locale.ROOT);
        return new Reporter.Status(
                isLocal ? InstanceReport.Cache.LOCAL : shared,
                settings.describe(isLocal),
                made == null ? 0 : made.cache().localEntries(),
                cache.isClosed());
    }

    public synchronized void close() {
        if (subscription != null) {
            subscription.close();
        }
    }
}
