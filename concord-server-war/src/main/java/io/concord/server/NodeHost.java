package io.concord.server;

import io.concord.server.audit.AuditMeter;
import io.concord.server.http.callers.IdentityProvider;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.Cluster;
import io.concord.server.service.NodeDiagnosis;
import io.concord.server.service.ReplicatedLog;
import io.concord.server.service.watch.CutReason;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The parts of a node that depend on where it runs: in Open Liberty, or in an application's JVM. */
public interface NodeHost {
    /**
     * Builds the member and recovers its data.
     *
     * @throws io.concord.server.raft.NodeStartException if that fails
     */
    RaftNode member(Clock clock, String version, RaftNode.Times times);

    IdentityProvider identityProvider();

    /** Returns the log as the services see it. */
    default ReplicatedLog served(ReplicatedLog log) {
        return log;
    }

    /** Returns the cluster as callers see it. */
    default Cluster served(Cluster cluster) {
        return cluster;
    }

    /** Returns the certificates of all ports that have one. */
    default List<NodeDiagnosis.Certificate> certificates() {
        return List.of();
    }

    /**
     * Returns the protections that the hosting server lacks now. Each text is a whole sentence that names what is missing and the
     * line to add.
     */
    default List<String> gaps() {
        return List.of();
    }

    /** Returns a sentence for each aid that does not work in this version of the hosting server. */
    default List<String> lostAids() {
        return List.of();
    }

    /** Returns the version of the Open Liberty that hosts the node; empty for another host, or if it is unknown. */
    default Optional<String> openLiberty() {
        return Optional.empty();
    }

    /** Returns when the identity provider's keys were last read; see {@link NodeDiagnosis}. */
    default Optional<Instant> providerKeysReadAt() {
        return Optional.empty();
    }

    default Meters meters() {
        return Meters.NONE;
    }

    /**
     * The receivers of a node's measurements.
     *
     * @param rates receives the name of each limit that refuses a request
     * @param cuts receives why a watch was cut
     */
    record Meters(RaftNode.Times times, AuditMeter audit, Consumer<String> rates, Consumer<CutReason> cuts) {
        static final Meters NONE = new Meters(RaftNode.Times.IGNORED, AuditMeter.NONE, limit -> {}, reason -> {});
    }
}
