package io.concord.server.service;

import io.concord.core.doctor.ExpiringToken;
import io.concord.core.doctor.StoreFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The findings of a node about itself and its connections to the other members.
 *
 * @param node this node's id
 * @param java the Java runtime
 * @param receivedAt when the request arrived, by this node's clock
 * @param answeredAt when the diagnosis was complete, by this node's clock
 * @param failure why the node has stopped itself; empty while it is healthy
 * @param alarm a problem that an operator must look at; empty if there is none
 * @param allowances the settings to compare the figures with
 * @param disk use of the data directory's disk
 * @param syncs durations of the log's latest syncs; empty before the first
 * @param certificates of the node's ports
 * @param gaps one sentence for each protection that the hosting server lacks
 * @param lostAids one sentence for each aid that does not work in its version of Open Liberty
 * @param openLiberty that version; empty for another host, or if it is unknown
 * @param providerKeysReadAt when it last read the identity provider's keys; the epoch if it never did, empty without a provider
 * @param expiringTokens of the clients that are connected to this node
 * @param peers the other members
 * @param store the facts about the data that this node has applied
 */
public record NodeDiagnosis(
        String node,
        String java,
        Instant receivedAt,
        Instant answeredAt,
        Optional<String> failure,
        Optional<String> alarm,
        Allowances allowances,
        Disk disk,
        Optional<RecentTimes.Spread> syncs,
        List<Certificate> certificates,
        List<String> gaps,
        List<String> lostAids,
        Optional<String> openLiberty,
        Optional<Instant> providerKeysReadAt,
        List<ExpiringToken> expiringTokens,
        List<ProbedPeer> peers,
        StoreFacts store) {

    /**
     * Limits from this node's settings.
     *
     * @param electionTimeout time within which members must hear from each other
     * @param clockSkew difference between clocks above which valid tokens may be refused
     */
    public record Allowances(Duration electionTimeout, Duration clockSkew) {}

    /** {@link DiskUse} at one moment, in bytes. */
    public record Disk(long freeBytes, long totalBytes, long dataBytes, long logBytes) {
        static Disk of(DiskUse use) {
            return new Disk(use.freeBytes(), use.totalBytes(), use.dataBytes(), use.logBytes());
        }
    }

    /**
     * The certificate of a port.
     *
     * @param port {@code https} or {@code cluster}
     * @param end when the certificate expires; empty if it cannot be read
     */
    public record Certificate(String port, Optional<Instant> end) {}

    public NodeDiagnosis {
        certificates = List.copyOf(certificates);
        gaps = List.copyOf(gaps);
        lostAids = List.copyOf(lostAids);
        peers = List.copyOf(peers);
    }
}
