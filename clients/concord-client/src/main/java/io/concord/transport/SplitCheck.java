package io.concord.transport;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.client.Json;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Warns if the endpoints belong to several working clusters. A node without a leader does not count, because it serves nothing and
 * may be left from a replaced cluster. Thread-safe.
 */
final class SplitCheck {
    static final long EACH_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final System.Logger LOG = System.getLogger(SplitCheck.class.getName());

    private final StatusRequests statuses;
    private final AtomicLong nextNanos;
    private volatile Set<String> reported = Set.of();

    SplitCheck(StatusRequests statuses, long nowNanos) {
        this.statuses = statuses;
        this.nextNanos = new AtomicLong(nowNanos);
    }

    /** A cluster can be replaced between two answers. So only the clusters that also answer a second round count. */
    void runIfDue(long nowNanos) {
        long next = nextNanos.get();
        if (nowNanos - next < 0 || !nextNanos.compareAndSet(next, nowNanos + EACH_NANOS)) {
            return;
        }
        endpointsByCluster().thenAccept(first -> {
            if (first.size() < 2) {
                reported = Set.of();
            } else if (!first.keySet().equals(reported)) {
                endpointsByCluster().thenAccept(second -> {
                    second.keySet().retainAll(first.keySet());
                    warnIfSeveral(second);
                });
            }
        });
    }

    private void warnIfSeveral(Map<String, List<URI>> clusters) {
        if (clusters.size() > 1) {
            reported = clusters.keySet();
            var where = new StringJoiner(", ");
            clusters.forEach((id, endpoints) -> where.add("cluster " + Escaped.text(id) + " at " + endpoints));
            LOG.log(
                    Level.WARNING,
                    "the endpoints belong to different clusters: " + where
                            + ". Clients of one cluster miss the writes, evictions and locks of the others."
                            + " Stop the nodes of the wrong cluster, or correct concord.client.endpoints");
        }
    }

    private CompletableFuture<Map<String, List<URI>>> endpointsByCluster() {
        var all = CompletableFuture.<Map<String, List<URI>>>completedFuture(new TreeMap<>());
        for (var endpoint : statuses.endpoints()) {
            all = all.thenCombine(statuses.ask(endpoint), (clusters, answer) -> {
                var status = answer instanceof Answer.Responded responded
                        ? Json.strings(responded.json())
                        : Map.<String, String>of();
                var id = status.get("clusterId");
                if (id != null && status.containsKey("leader")) {
                    clusters.computeIfAbsent(id, first -> new ArrayList<>()).add(endpoint);
                }
                return clusters;
            });
        }
        return all;
    }
}
