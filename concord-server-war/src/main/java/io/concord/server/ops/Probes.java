package io.concord.server.ops;

import io.concord.core.doctor.Fault;
import io.concord.server.http.warmup.WarmUp;
import io.concord.server.service.Cluster;
import io.concord.server.service.ClusterHealth;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The three health probes. <em>Live</em> fails only if a restart helps. It ignores a lost quorum, because restarting the
 * remaining members would make things worse. <em>Ready</em> shows whether this node should receive requests. Rollouts stop the
 * next member as soon as this one is ready, so a member with a new disk is ready only with its vote.
 */
@Dependent
public class Probes {
    private final Cluster cluster;

    private final Supplier<Optional<String>> tokensAlarm;
    private final RecentPause pause;
    private final WarmUp warmUp;

    /** @param data texts and whole numbers */
    record Result(String name, boolean isUp, Map<String, Object> data) {}

    @Inject
    public Probes(Cluster cluster, TokenAlarm tokensAlarm, RecentPause pause, WarmUp warmUp) {
        this.cluster = cluster;

        this.tokensAlarm = tokensAlarm;
        this.pause = pause;
        this.warmUp = warmUp;
    }

    Result live() {
        var failure = cluster.failure();
        var data = new LinkedHashMap<String, Object>();
        failure.ifPresent(reason -> data.put("reason", "the node has stopped itself: " + reason));
        return new Result("concord-node", failure.isEmpty(), data);
    }

    Result ready() {
        var health = ClusterHealth.of(cluster);
        var status = health.status();
        var reason = health.unready().map(Fault::text).orElseGet(this::busy);
        var data = new LinkedHashMap<String, Object>();
        data.put("node", status.node());
        data.put("leader", status.leader().orElse("none"));
        data.put("term", status.term());
        data.put("reachable-voters", status.reachableVoters());
        data.put("majority", status.majority());
        tokensAlarm.get().ifPresent(alarm -> data.put("tokens-alarm", alarm));
        cluster.alarm().ifPresent(alarm -> data.put("alarm", alarm));
        if (!reason.isEmpty()) {
            data.put("reason", reason);
        }
        return new Result("concord-cluster", reason.isEmpty(), data);
    }

    Result started() {
        return new Result("concord-started", true, Map.of());
    }

    /** Returns why another node would serve better for some seconds. This does not count as a fault. */
    private String busy() {
        if (warmUp.delaysReadiness()) {
            return "loading the code for requests";
        }
        return pause.describe()
                .map(cause -> cause + ", and refuses writes that may have waited")
                .orElse("");
    }
}
