package io.concord.cli.doctor;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.members.StatusView;
import io.concord.cli.remote.RemoteCluster;
import io.concord.core.doctor.MemberFacts.ClusterView;
import io.concord.core.doctor.StoreFacts;
import io.concord.core.protocol.Routes;
import io.concord.transport.Request;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;

/** Asks all endpoints in parallel, so that an unreachable one does not delay the others. */
record Examiner(RemoteCluster cluster, Clock clock) {
    private static final int THREADS_MAX = 16;
    private static final double NANOS_OF_MILLI = 1_000_000;

    private record Answer(URI endpoint, CompletableFuture<FactsJson.Facts> facts) {}

    Answers examine() {
        var endpoints = cluster.access().endpoints();
        var threads = Executors.newFixedThreadPool(
                Math.min(endpoints.size(), THREADS_MAX), task -> new Thread(task, "concord-doctor"));
        try {
            var answers = endpoints.stream()
                    .distinct()
                    .map(endpoint -> new Answer(endpoint, CompletableFuture.supplyAsync(() -> ask(endpoint), threads)))
                    .toList();
            var members = new TreeMap<String, FactsJson.Facts>();
            var silent = new ArrayList<Answers.Silent>();
            for (var answer : answers) {
                answer.facts()
                        .handle((facts, failure) -> failure == null
                                ? members.putIfAbsent(processOf(facts.member().clusterView()), facts)
                                : silent.add(silent(answer.endpoint(), failure)))
                        .join();
            }
            return new Answers(
                    members.values().stream().map(FactsJson.Facts::member).toList(),
                    silent,
                    store(members.values()),
                    Advisories.notes(members.values()));
        } finally {
            threads.shutdownNow();
        }
    }

    /** Several endpoints can lead to one process, and several processes can have one id. */
    private static String processOf(ClusterView view) {
        return view.id() + " " + view.address() + " " + view.clusterId();
    }

    /** Prefers the leader's facts, because another member may be behind. */
    private static StoreFacts store(Collection<FactsJson.Facts> all) {
        return all.stream()
                .max(Comparator.comparing(facts -> facts.member().isLeader()))
                .map(FactsJson.Facts::store)
                .orElse(StoreFacts.NONE);
    }

    /** Requests the status first. This opens the connection, so that the second request measures only the round trip. */
    private FactsJson.Facts ask(URI endpoint) {
        var status = StatusView.at(cluster, endpoint);
        var asked = clock.instant();
        var begin = System.nanoTime();
        var answer = cluster.sendOnce(endpoint, Request.get(Routes.CLUSTER_DIAGNOSIS));
        var elapsedMillis = (System.nanoTime() - begin) / NANOS_OF_MILLI;
        return FactsJson.read(endpoint, status, answer.json(), asked, elapsedMillis);
    }

    private static Answers.Silent silent(URI endpoint, Throwable failure) {
        if (failure.getCause() instanceof CommandFailure known) {
            return new Answers.Silent(endpoint, known.exitCode(), String.valueOf(known.getMessage()));
        }
        throw new IllegalStateException(endpoint + " could not be asked", failure);
    }
}
