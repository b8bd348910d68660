package io.concord.cdi.internal;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.DropReason;
import io.concord.jcache.api.NearCacheStatistics;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.cache.management.CacheStatisticsMXBean;
import org.eclipse.microprofile.metrics.MetricID;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.Tag;
import org.jspecify.annotations.Nullable;

/** Publishes the statistics of caches. They are gauges, because a counter of MicroProfile Metrics cannot read another one. */
@ApplicationScoped
public class CacheMetrics {
    private final Map<MetricID, Supplier<Long>> sources = new ConcurrentHashMap<>();
    private @Nullable MetricRegistry registry;

    @Inject
    Instance<MetricRegistry> registries;

    @PostConstruct
    void findRegistry() {
        registry = registries.isResolvable() ? registries.get() : null;
    }

    void add(@Observes Caches.Used used) {
        if (registry == null) {
            return;
        }
        var cache = used.cache();
        cache.getCacheManager().enableStatistics(cache.getName(), true);
        var statistics = cache.unwrap(CacheStatisticsMXBean.class);
        var tag = new Tag("cache", cache.getName());
        gauge("cache.hits", tag, statistics::getCacheHits);
        gauge("cache.misses", tag, statistics::getCacheMisses);
        gauge("cache.puts", tag, statistics::getCachePuts);
        gauge("cache.removals", tag, statistics::getCacheRemovals);
        var near = cache.unwrap(NearCacheStatistics.class);
        gauge("cache.local.hits", tag, near::localHits);
        gauge("cache.local.entries", tag, near::localEntries);
        gauge("cache.stale.hits", tag, near::staleHits);
        gauge("cache.unsent.evictions", tag, () -> (long) cache.unsentEvictions());
        for (var reason : DropReason.values()) {
            gauge(
                    new MetricID("cache.local.drops", tag, new Tag("reason", reason.tagValue())),
                    () -> near.localDrops(reason));
        }
        var manager = cache.getCacheManager().unwrap(ConcordCaches.class);
        gauge(
                "cache.token.remaining",
                tag,
                () -> manager.tokenTimeLeft().map(Duration::toSeconds).orElse(Long.MAX_VALUE));
        if (used.ofMethods() != null) {
            var methods = used.ofMethods();
            gauge("cache.offline", tag, () -> methods.isOffline() ? 1L : 0L);
            gauge("cache.unstored.results", tag, used.ofMethods()::uncachedResults);
        }
    }

    private void gauge(String name, Tag tag, Supplier<Long> source) {
        gauge(new MetricID(name, tag), source);
    }

    /** A reopened cache replaces the source of its gauge. */
    private void gauge(MetricID id, Supplier<Long> source) {
        if (sources.put(id, source) == null) {
            // Open Liberty drops the tags of a gauge that is registered by its id.
            Objects.requireNonNull(registry)
                    .gauge(id.getName(), () -> sources.getOrDefault(id, source).get(), id.getTagsAsArray());
        }
    }

    @PreDestroy
    void remove() {
        if (registry != null) {
            sources.keySet().forEach(registry::remove);
        }
    }
}
