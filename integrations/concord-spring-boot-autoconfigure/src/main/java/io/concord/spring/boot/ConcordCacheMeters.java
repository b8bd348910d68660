package io.concord.spring.boot;

import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.DropReason;
import io.concord.jcache.api.NearCacheStatistics;
import io.concord.spring.ConcordSpringCache;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import java.util.Objects;
import javax.cache.management.CacheStatisticsMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the statistics of a cache as Micrometer's cache meters. The meters stay zero while its
 * statistics are off. Only local values have a meter for their number, because that of shared entries
 * would need a request to the cluster.
 */
final class ConcordCacheMeters extends CacheMeterBinder<ConcordCache<?, ?>> {
    private final String name;

    /** Null for a cache that Spring does not use, such as a region of Hibernate. */
    private final @Nullable ConcordSpringCache cache;

    private final CacheStatisticsMXBean statistics;

    ConcordCacheMeters(ConcordSpringCache cache, Iterable<Tag> tags) {
        this(cache.getNativeCache(), cache, tags);
    }

    ConcordCacheMeters(ConcordCache<?, ?> entries, @Nullable ConcordSpringCache cache, Iterable<Tag> tags) {
        super(entries, entries.getName(), tags);
        this.name = entries.getName();
        this.cache = cache;
        this.statistics = entries.unwrap(CacheStatisticsMXBean.class);
    }

    @Override
    protected @Nullable Long size() {
        return cache != null && cache.isLocal()
                ? cache.getNativeCache().unwrap(NearCacheStatistics.class).localEntries()
                : null;
    }

    @Override
    protected long hitCount() {
        return statistics.getCacheHits();
    }

    @Override
    protected Long missCount() {
        return statistics.getCacheMisses();
    }

    @Override
    protected Long evictionCount() {
        return statistics.getCacheEvictions();
    }

    @Override
    protected long putCount() {
        return statistics.getCachePuts();
    }

    @Override
    protected void bindImplementationSpecificMetrics(MeterRegistry registry) {
        FunctionCounter.builder("cache.removals", statistics, CacheStatisticsMXBean::getCacheRemovals)
                .tags(getTagsWithCacheName())
                .description("Entries that were removed from the cache " + name)
                .register(registry);
        if (cache != null) {
            bindOwnCounters(cache, getTagsWithCacheName(), registry);
        } else {
            bindForAnyAdapter(Objects.requireNonNull(getCache()), getTagsWithCacheName(), registry);
        }
    }

    /** Unwraps at each read, because a cache can get its local values after its meters. */
    private static void bindForAnyAdapter(ConcordCache<?, ?> entries, Iterable<Tag> tags, MeterRegistry registry) {
        Gauge.builder("cache.unsent.evictions", entries, ConcordCache::unsentEvictions)
                .tags(tags)
                .description("Evictions of the cache " + entries.getName() + " that have not reached the cluster")
                .register(registry);
        for (var reason : DropReason.values()) {
            FunctionCounter.builder(
                            "cache.local.drops",
                            entries,
                            own -> own.unwrap(NearCacheStatistics.class).localDrops(reason))
                    .tags(tags)
                    .tag("reason", reason.tagValue())
                    .description("Local values that the cache " + entries.getName() + " has dropped")
                    .register(registry);
        }
    }

    static void bindOwnCounters(ConcordSpringCache cache, Iterable<Tag> tags, MeterRegistry registry) {
        var name = cache.getName();
        var near = cache.getNativeCache().unwrap(NearCacheStatistics.class);
        bindForAnyAdapter(cache.getNativeCache(), tags, registry);
        FunctionCounter.builder("cache.local.hits", near, NearCacheStatistics::localHits)
                .tags(tags)
                .description("Hits of the cache " + name + " that needed no request to the cluster")
                .register(registry);
        FunctionCounter.builder("cache.stale.hits", near, NearCacheStatistics::staleHits)
                .tags(tags)
                .description("Hits of the cache " + name + " during an outage, whose values may be old")
                .register(registry);
        Gauge.builder("cache.offline", cache, own -> own.isOffline() ? 1 : 0)
                .tags(tags)
                .description("1 while the cache " + name
                        + " works without the cluster, which is unavailable or refuses the token")
                .register(registry);
        Gauge.builder("cache.token.remaining", cache, ConcordCacheMeters::tokenSeconds)
                .tags(tags)
                .baseUnit("seconds")
                .description("Time until the token of the cache " + name + " expires")
                .register(registry);
        FunctionCounter.builder("cache.recalls", near, NearCacheStatistics::recalls)
                .tags(tags)
                .description("Borrowed entries that the cache " + name + " gave back for a write")
                .register(registry);
        FunctionCounter.builder("cache.unstored.results", cache, ConcordSpringCache::getUnstoredResults)
                .tags(tags)
                .description("Results that the cache " + name + " could not store")
                .register(registry);
        FunctionCounter.builder("cache.wrong.hits", cache, ConcordSpringCache::getWrongHits)
                .tags(tags)
                .description("Values of the cache " + name + " that verify has found to be wrong")
                .register(registry);
        FunctionCounter.builder("cache.unsupported.keys", cache, ConcordSpringCache::getUnsupportedKeys)
                .tags(tags)
                .description(
                        "Operations of the cache " + name + " that were skipped because their key cannot be stored")
                .register(registry);
        FunctionCounter.builder("cache.failures.after.commit", cache, ConcordSpringCache::getFailuresAfterCommit)
                .tags(tags)
                .description("Changes of the cache " + name + " that failed after their transaction had committed")
                .register(registry);
    }

    private static double tokenSeconds(ConcordSpringCache cache) {
        return cache.getNativeCache()
                .getCacheManager()
                .unwrap(ConcordCaches.class)
                .tokenTimeLeft()
                .map(left -> (double) left.toSeconds())
                .orElse(Double.NaN);
    }
}
