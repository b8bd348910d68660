package io.concord.core.doctor;

import io.concord.core.doctor.MemberFacts.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one verdict on a cluster. Readiness, the console, the alerts and the commands {@code status}, {@code upgrade check} and {@code doctor} show it.
 * It needs only the status of the nodes, so it also judges earlier releases.
 *
 * @param views of the nodes that have answered; at least one
 */
public record Health(List<ClusterView> views) {
    public Health {
        views = List.copyOf(views);
    }

    /** Returns an empty list for a healthy cluster. */
    public List<Fault> faults() {
        return findings()
                .flatMap(finding -> finding.fault().stream())
                .distinct()
                .toList();
    }

    /** Returns each fault once, in words. */
    public List<String> problems() {
        return faults().stream().map(Fault::describe).distinct().toList();
    }

    /** Returns why a node should get no requests. */
    public Optional<Fault> unready(String node) {
        return faults().stream()
                .filter(fault -> fault.severity() == Severity.UNREADY
                        && (fault.check() == Check.LEADER || fault.subject().equals(node)))
                .findFirst();
    }

    /** With two clusters or two processes, the advice of some other checks would do harm, so those are left out. */
    Stream<Finding> findings() {
        var nodesByCluster = views.stream()
                .filter(view -> view.clusterId().isPresent())
                .collect(Collectors.groupingBy(
                        view -> view.clusterId().orElseThrow(),
                        TreeMap::new,
                        Collectors.mapping(ClusterView::id, Collectors.toList())));
        if (nodesByCluster.size() > 1) {
            return Stream.of(severalClusters(nodesByCluster));
        }
        var ofNodes = Stream.concat(views.stream().flatMap(view -> view.faults().stream()), secondProcesses())
                .distinct()
                .toList();
        var doubled = ofNodes.stream()
                .filter(fault -> fault.check() == Check.PROCESS)
                .map(Fault::subject)
                .toList();
        return Stream.concat(
                ofNodes.stream().map(NodeChecks::finding),
                ClusterChecks.of(views)
                        .filter(finding -> finding.check() != Check.VOTE
                                || !doubled.contains(finding.subject().name())));
    }

    private Stream<Fault> secondProcesses() {
        return views.stream()
                .collect(Collectors.groupingBy(
                        ClusterView::id, Collectors.mapping(ClusterView::address, Collectors.toSet())))
                .entrySet()
                .stream()
                .filter(member -> member.getValue().size() > 1)
                .map(member -> NodeChecks.secondProcess(member.getKey(), member.getValue()));
    }

    private static Finding severalClusters(Map<String, List<String>> nodesByCluster) {
        var clusters = ClusterChecks.each(nodesByCluster);
        return Finding.problem(
                        Check.CLUSTER,
                        Subject.CLUSTER,
                        Measure.words("has several ids: " + clusters),
                        "applications that use these endpoints can read stale data. If an endpoint is wrong, remove it. If a member has founded"
                                + " a second cluster, back it up, stop it, and start it with an empty data directory and without the permission to found")
                .asFault(Severity.DEGRADED, "the endpoints belong to different clusters: " + clusters);
    }
}
