package io.concord.core.doctor;

import io.concord.core.doctor.MemberFacts.Certificate;
import io.concord.core.doctor.MemberFacts.Clocks;
import io.concord.core.doctor.MemberFacts.ClusterView;
import io.concord.core.doctor.MemberFacts.Condition;
import io.concord.core.doctor.MemberFacts.Disk;
import io.concord.core.doctor.MemberFacts.Member;
import io.concord.core.doctor.MemberFacts.Peer;
import io.concord.core.doctor.MemberFacts.Sync;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The facts of one of three healthy members. Tests change some of them. */
final class Patient {
    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    static final List<String> IDS = List.of("n1", "n2", "n3");

    final Map<String, Member> members = new TreeMap<>();
    final Map<String, Peer> peers = new TreeMap<>();
    Optional<URI> endpoint = Optional.empty();
    Clocks clocks = new Clocks(0, 0, 0);
    String version = "1.0";
    Duration uptime = Duration.ofDays(2);
    Optional<String> leader = Optional.of("n1");
    long reachableVoters = 3;
    long memoryBytes = 100;
    Optional<String> failure = Optional.empty();
    Optional<String> alarm = Optional.empty();
    long freeBytes = 500;
    long logBytes = 200;
    double syncP99Millis = 4;
    double syncMaxMillis = 9;
    Optional<Instant> httpsEnd = Optional.of(NOW.plus(Duration.ofDays(365)));
    Optional<Instant> clusterEnd = httpsEnd;
    Instant keysReadAt = NOW;
    List<ExpiringToken> expiringTokens = List.of();
    List<String> gaps = List.of();
    Optional<String> clusterId = Optional.empty();
    String address = "";
    List<Fault> faults = List.of();

    private final String id;

    private Patient(String id) {
        this.id = id;
        IDS.forEach(one -> members.put(one, new Member(one, true, false, true, Optional.of(0L), Optional.of("1.0"))));
        IDS.stream().filter(one -> !one.equals(id)).forEach(one -> reaches(one, 0.8, 0));
    }

    static MemberFacts healthy(String id) {
        return changed(id, patient -> {});
    }

    static MemberFacts changed(String id, Consumer<Patient> change) {
        var patient = new Patient(id);
        change.accept(patient);
        return patient.facts();
    }

    void reaches(String peer, double roundTripMillis, long aheadMillis) {
        peers.put(
                peer,
                new Peer(
                        peer,
                        peer + ":7800",
                        Optional.of("open"),
                        Optional.of(roundTripMillis),
                        Optional.of(aheadMillis)));
    }

    private MemberFacts facts() {
        var view = new ClusterView(
                id,
                version,
                uptime,
                leader,
                3,
                2,
                reachableVoters,
                memoryBytes,
                1_000,
                List.copyOf(members.values()),
                clusterId,
                address,
                faults);
        var condition = new Condition(
                "17",
                NOW,
                failure,
                alarm,
                Duration.ofSeconds(1),
                Duration.ofSeconds(30),
                new Disk(freeBytes, 1_000, logBytes),
                Optional.of(new Sync(1_024, Duration.ofSeconds(512), 1, syncP99Millis, syncMaxMillis)),
                List.of(new Certificate("https", httpsEnd), new Certificate("cluster", clusterEnd)),
                gaps,
                List.of(),
                Optional.of(keysReadAt),
                expiringTokens);
        return new MemberFacts(endpoint, clocks, view, condition, List.copyOf(peers.values()));
    }
}
