package io.concord.cli.members;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.JsonValues;
import io.concord.cli.remote.Pause;
import io.concord.cli.remote.RemoteAnswer;
import io.concord.cli.remote.RemoteCluster;
import io.concord.core.doctor.Fault;
import io.concord.core.doctor.Health;
import io.concord.core.doctor.MemberFacts;
import io.concord.core.doctor.MemberFacts.ClusterView;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The status of the cluster as one node sees it.
 *
 * @param endpoint the address that was asked
 * @param body see {@link Routes#CLUSTER_STATUS}
 */
public record StatusView(URI endpoint, JsonObject body) {
    private static final Request STATUS = Request.get(Routes.CLUSTER_STATUS);
    private static final Duration FURTHER_ANSWER_MAX = Duration.ofSeconds(5);

    /** Returns the status from the first endpoint that answers. */
    static StatusView any(RemoteCluster cluster) {
        return of(cluster.send(STATUS));
    }

    /**
     * Asks one endpoint for its status, once.
     *
     * @throws CommandFailure if it does not answer, or refuses
     */
    public static StatusView at(RemoteCluster cluster, URI endpoint) {
        return of(cluster.sendOnce(endpoint, STATUS));
    }

    /** Returns this status and those of the other endpoints that answer soon. */
    List<StatusView> withOthers(RemoteCluster cluster, Consumer<String> silent) {
        var limit = Collections.min(List.of(cluster.access().timeout(), FURTHER_ANSWER_MAX));
        var views = new ArrayList<>(List.of(this));
        for (var other : cluster.access().endpoints()) {
            try {
                if (!other.equals(endpoint)) {
                    views.add(of(cluster.sendOnce(other, STATUS, limit)));
                }
            } catch (CommandFailure e) {
                silent.accept(other + " was not checked: " + e.getMessage());
            }
        }
        return views;
    }

    private static StatusView of(RemoteAnswer answer) {
        return new StatusView(answer.endpoint(), answer.json());
    }

    /**
     * Returns the status of the leader, as the leader itself reports it. Waits while the cluster has no leader.
     *
     * @throws CommandFailure if the leader is at none of the given endpoints, or there is no leader in time
     */
    static StatusView leader(RemoteCluster cluster) {
        var end = Instant.now().plus(cluster.access().timeout());
        while (true) {
            var seen = new ArrayList<StatusView>();
            for (var endpoint : cluster.access().endpoints()) {
                var status = now(cluster, endpoint);
                if (status.filter(StatusView::leads).isPresent()) {
                    return status.get();
                }
                status.ifPresent(seen::add);
            }
            var leaders = seen.stream().map(StatusView::leader).collect(Collectors.toSet());
            var agreed = seen.size() == cluster.access().endpoints().size()
                    && leaders.size() == 1
                    && !leaders.contains(Optional.empty());
            if (agreed || Instant.now().isAfter(end)) {
                throw noLeader(cluster, leaders);
            }
            Pause.untilNextCheck();
        }
    }

    /** Asks one endpoint for its status, once; empty if it does not answer within its share of the timeout. */
    static Optional<StatusView> now(RemoteCluster cluster, URI endpoint) {
        var access = cluster.access();
        var share = access.timeout().dividedBy(access.endpoints().size());
        try {
            return Optional.of(of(cluster.sendOnce(endpoint, STATUS, share)));
        } catch (CommandFailure e) {
            if (e.exitCode() == ExitCodes.UNAVAILABLE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** @param leaders as named by the endpoints that answered */
    private static CommandFailure noLeader(RemoteCluster cluster, Set<Optional<String>> leaders) {
        var endpoints = cluster.access().endpoints();
        if (leaders.isEmpty()) {
            return CommandFailure.unavailable("none of the endpoints " + endpoints + " answers; nothing was changed");
        }
        var known = leaders.stream().flatMap(Optional::stream).sorted().collect(Collectors.joining(" or "));
        return known.isEmpty()
                ? CommandFailure.unavailable(
                        "the cluster has no leader now; 'concord status' shows which members are reachable")
                : CommandFailure.local("the leader is " + known + ", which is at none of the endpoints " + endpoints
                        + " that answer; add its address to --endpoint");
    }

    public String node() {
        return body.getString("node");
    }

    public Optional<String> leader() {
        return Optional.ofNullable(body.getString("leader", null));
    }

    boolean leads() {
        return leader().filter(node()::equals).isPresent();
    }

    long term() {
        return body.getJsonNumber("term").longValue();
    }

    /** Returns the facts for the checks of health. */
    public ClusterView forChecks() {
        var members = members().stream()
                .map(one -> new MemberFacts.Member(
                        one.id(), one.voter(), one.awaitsVote(), one.reachable(), one.lagEntries(), one.version()))
                .toList();
        var address = JsonValues.objects(body, "members").stream()
                .filter(member -> member.getString("id").equals(node()))
                .map(member -> member.getString("address", ""))
                .findAny();
        var faults =
                body
                        .getOrDefault("faults", JsonValue.EMPTY_JSON_ARRAY)
                        .asJsonArray()
                        .getValuesAs(JsonObject.class)
                        .stream()
                        .map(fault -> Fault.parse(
                                fault.getString("check"),
                                fault.getString("subject"),
                                fault.getString("severity"),
                                fault.getString("text")))
                        .filter(Fault::isOfNode)
                        .toList();
        return new ClusterView(
                node(),
                text("version"),
                Duration.ofMillis(number("uptimeMillis")),
                leader(),
                number("term"),
                number("majority"),
                number("reachableVoters"),
                number("memoryBytes"),
                number("memoryBytesMax"),
                members,
                Optional.ofNullable(body.getString("clusterId", null)),
                address.orElse(""),
                faults);
    }

    static Health health(List<StatusView> views) {
        return new Health(views.stream().map(StatusView::forChecks).toList());
    }

    long number(String name) {
        return body.get(name) instanceof JsonNumber number ? number.longValue() : 0;
    }

    public List<Member> members() {
        return body.getJsonArray("members").getValuesAs(Member::of);
    }

    String text(String name) {
        return JsonValues.text(body.get(name));
    }
}
