package io.concord.server.service;

import io.concord.core.doctor.MemberFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A member's answer to a checkup.
 *
 * @param receivedAt when the question arrived, by the member's clock
 */
public record SelfReport(
        Instant receivedAt,
        MemberFacts.ClusterView clusterView,
        MemberFacts.Condition condition,
        List<MemberFacts.Peer> peers,
        Traffic.Counts requests) {
    public SelfReport {
        peers = List.copyOf(peers);
    }

    static SelfReport of(MemberFacts.ClusterView view, NodeDiagnosis found, Traffic.Counts requests) {
        return new SelfReport(
                found.receivedAt(),
                view,
                condition(found),
                found.peers().stream().map(SelfReport::peer).toList(),
                requests);
    }

    /** Returns the facts for the checks. */
    MemberFacts facts(MemberFacts.Clocks clocks) {
        return new MemberFacts(Optional.empty(), clocks, clusterView, condition, peers);
    }

    private static MemberFacts.Condition condition(NodeDiagnosis found) {
        var disk = found.disk();
        return new MemberFacts.Condition(
                found.java(),
                found.answeredAt(),
                found.failure(),
                found.alarm(),
                found.allowances().electionTimeout(),
                found.allowances().clockSkew(),
                new MemberFacts.Disk(disk.freeBytes(), disk.totalBytes(), disk.logBytes()),
                found.syncs().map(SelfReport::sync),
                found.certificates().stream()
                        .map(one -> new MemberFacts.Certificate(one.port(), one.end()))
                        .toList(),
                found.gaps(),
                found.lostAids(),
                found.providerKeysReadAt(),
                found.expiringTokens());
    }

    private static MemberFacts.Sync sync(RecentTimes.Spread syncs) {
        return new MemberFacts.Sync(
                syncs.count(), syncs.over(), millis(syncs.median()), millis(syncs.p99()), millis(syncs.max()));
    }

    private static MemberFacts.Peer peer(ProbedPeer peer) {
        return new MemberFacts.Peer(
                peer.id(),
                peer.address(),
                peer.port().map(ProbedPeer.Port::word),
                peer.contact().map(contact -> millis(contact.roundTrip())),
                peer.contact().map(contact -> contact.clockOffset().toMillis()));
    }

    /** Converts a duration to milliseconds with three decimals. */
    public static double millis(Duration duration) {
        return TimeUnit.NANOSECONDS.toMicros(duration.toNanos()) / 1_000.0;
    }
}
