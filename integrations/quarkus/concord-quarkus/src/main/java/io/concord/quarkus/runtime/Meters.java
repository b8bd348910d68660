package io.concord.quarkus.runtime;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.DropReason;
import io.concord.jcache.api.NearCacheStatistics;
import io.quarkus.runtime.metrics.MetricsFactory;
import java.time.Duration;
import javax.cache.management.CacheStatisticsMXBean;

/** Publishes the meters of one cache. Gets, puts, evictions and size have the same names as with Caffeine, so that dashboards keep working. */
record Meters(MetricsFactory factory, QuarkusCache cache) {
    void publish() {
        var manager = cache.entries.getCacheManager().unwrap(ConcordCaches.class);
        manager.enableStatistics(cache.getName(), true);
        var calls = cache.entries.unwrap(CacheStatisticsMXBean.class);
        var local = cache.entries.unwrap(NearCacheStatistics.class);
        meter("cache.gets").tag("result", "hit").buildCounter(calls::getCacheHits);
        meter("cache.gets").tag("result", "miss").buildCounter(calls::getCacheMisses);
        meter("cache.puts").buildCounter(calls::getCachePuts);
        meter("cache.evictions")
                .buildCounter(() -> local.localDrops(DropReason.SIZE) + local.localDrops(DropReason.EXPIRED));
        meter("cache.size").buildGauge(local::localEntries);
        meter("cache.removals").buildCounter(calls::getCacheRemovals);
        meter("cache.local.hits").buildCounter(local::localHits);
        meter("cache.stale.hits").buildCounter(local::staleHits);
        meter("cache.unstored.results").buildCounter(cache.direct::unstoredResults);
        meter("cache.unsent.evictions").buildGauge(cache.entries::unsentEvictions);
        meter("cache.offline").buildGauge(() -> cache.direct.isOffline() ? 1 : 0);
        meter("cache.token.remaining")
                .buildGauge(
                        () -> manager.tokenTimeLeft().map(Duration::toSeconds).orElse(Long.MAX_VALUE));
        for (var reason : DropReason.values()) {
            meter("cache.local.drops").tag("reason", reason.tagValue()).buildCounter(() -> local.localDrops(reason));
        }
    }

    private MetricsFactory.MetricBuilder meter(String name) {
        return factory.builder(name).tag("cache", cache.getName());
    }
}
