package io.concord.server.service;

import io.concord.core.access.Permission;
import io.concord.core.access.Verb;
import io.concord.core.doctor.ExpiringToken;
import io.concord.core.doctor.StoreFacts;
import io.concord.core.state.Subscriber;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Examines this node. Needs neither a leader nor a disk that accepts writes. */
public final class DiagnosisService {
    /**
     * The sources of the figures.
     *
     * @param disk use of the data directory's disk
     * @param syncs durations of the log's latest syncs
     * @param certificates of the node's ports
     * @param gaps the protections that the hosting server lacks
     * @param lostAids the aids that do not work in this version of the hosting server
     * @param openLiberty the version of the hosting server, if that is Open Liberty
     * @param peers contacts the other members
     */
    public record Instruments(
            DiskUse disk,
            RecentTimes syncs,
            Supplier<List<NodeDiagnosis.Certificate>> certificates,
            Supplier<List<String>> gaps,
            Supplier<List<String>> lostAids,
            Optional<String> openLiberty,
            Supplier<Optional<Instant>> providerKeysReadAt,
            Supplier<List<ExpiringToken>> expiringTokens,
            PeerProbe peers,
            LongSupplier localHits,
            Function<Duration, List<Subscriber>> delaysWithin) {}

    private final Cluster cluster;
    private final ReplicatedLog log;
    private final AccessControl access;
    private final Instruments instruments;
    private final NodeDiagnosis.Allowances allowances;
    private final Clock clock;

    public DiagnosisService(
            Cluster cluster,
            ReplicatedLog log,
            AccessControl access,
            Instruments instruments,
            NodeDiagnosis.Allowances allowances,
            Clock clock) {
        this.cluster = cluster;
        this.log = log;
        this.access = access;
        this.instruments = instruments;
        this.allowances = allowances;
        this.clock = clock;
    }

    /**
     * Examines the node now. Requires permission to read everything, but no administrator: an administrator's request is refused
     * while the audit log cannot be written, and that may be the problem to find. The diagnosis changes nothing and shows little
     * that the metrics do not.
     */
    public CompletionStage<NodeDiagnosis> diagnose(Caller caller) {
        requirePermission(caller);
        var receivedAt = clock.instant();
        return probe().thenApply(peers -> found(receivedAt, peers));
    }

    void requirePermission(Caller caller) {
        access.require(caller, log.localView().rules(), List.of(Permission.everything(Verb.READ)));
    }

    CompletionStage<List<ProbedPeer>> probe() {
        return instruments.peers().probe();
    }

    StoreFacts store() {
        return StoreFacts.of(
                log.localView(),
                instruments.localHits().getAsLong(),
                instruments.delaysWithin().apply(Duration.ofMinutes(StoreFacts.RECENT_MINUTES)));
    }

    boolean hasDisk() {
        return instruments.disk().exists();
    }

    /** Reads the node's own figures, which can wait for the disk. */
    NodeDiagnosis found(Instant receivedAt, List<ProbedPeer> peers) {
        return new NodeDiagnosis(
                cluster.status().node(),
                java(),
                receivedAt,
                clock.instant(),
                cluster.failure(),
                cluster.alarm(),
                allowances,
                NodeDiagnosis.Disk.of(instruments.disk()),
                instruments.syncs().spread(),
                instruments.certificates().get(),
                instruments.gaps().get(),
                instruments.lostAids().get(),
                instruments.openLiberty(),
                instruments.providerKeysReadAt().get(),
                instruments.expiringTokens().get(),
                peers,
                store());
    }

    private static String java() {
        return Runtime.version() + ", " + System.getProperty("java.vm.name");
    }
}
