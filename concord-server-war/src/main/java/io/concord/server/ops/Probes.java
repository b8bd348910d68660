package io.concord.server.ops;

import io.concord.server.config.NodeConfig;
import io.concord.server.http.warmup.WarmUp;
import io.concord.server.service.Cluster;
import io.concord.server.service.ClusterStatus;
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
    private final long lagEntriesMax;
    private final Supplier<Optional<String>> tokensAlarm;
    private final RecentPause pause;
    private final WarmUp warmUp;

    /** @param data texts and whole numbers */
    record Result(String name, boolean isUp, Map<String, Object> data) {}

    @Inject
    public Probes(Cluster cluster, NodeConfig config, TokenAlarm tokensAlarm, RecentPause pause, WarmUp warmUp) {
        this.cluster = cluster;
        this.lagEntriesMax = config.readyLagEntriesMax();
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
        var status = cluster.status();
        var reason = notReady(status);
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

    private String notReady(ClusterStatus status) {
        if (cluster.failure().isPresent()) {
            return "the node has stopped itself";
        }
        var standstill = cluster.standstill();
        if (standstill.isPresent()) {
            return "this node has made no progress for " + standstill.get().toSeconds()
                    + " s: its disk hangs, or it is restoring a large snapshot";
        }
        var obstacle = cluster.obstacle();
        if (obstacle.isPresent()) {
            return "this node cannot catch up: " + obstacle.get();
        }
        if (status.leader().isEmpty() && status.clusterId().isEmpty()) {
            return status.local().role().equals("learner")
                    ? "this node has an empty data directory and waits to hear from a leader"
                    : "waiting for all members to create the cluster: " + status.reachableVoters() + " of "
                            + status.members().size() + " reachable" + status.absentees();
        }
        if (status.leader().isEmpty()) {
            return status.reachableVoters() < status.majority()
                    ? "waiting for other members: " + status.reachableVoters() + " of "
                            + status.members().size() + " reachable, " + status.majority() + " needed"
                    : "waiting for a leader to be elected";
        }
        var lag = status.lag();
        if (lag.isPresent() && lag.get() > lagEntriesMax) {
            return "catching up: " + lag.get() + " entries behind the leader, at most " + lagEntriesMax
                    + " are allowed";
        }
        if (!status.confirmed()) {
            return "applying entries that were written before this node started";
        }
        if (lag.isEmpty()) {
            return "waiting to hear from the leader how far behind this node is";
        }
        if (status.awaitsVote()) {
            return "this member has a new data directory and waits for its vote; stop no other member. If this lasts, run"
                    + " 'concord member replace " + status.node() + "'";
        }
        if (warmUp.delaysReadiness()) {
            return "loading the code for requests";
        }
        return pause.describe()
                .map(cause -> cause + ", and refuses writes that may have waited")
                .orElse("");
    }
}
