package io.concord.server.config;

import io.concord.server.audit.AuditSettings;
import io.concord.server.certificates.ClusterTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The whole configuration of this node, validated by {@link ConfigReader}.
 *
 * @param nodeId this node's id; one of the members
 * @param clusterName nodes with another cluster name are ignored
 * @param members all configured voters in the operator's order, with this node and its address
 * @param bootstrap whether a node with an empty data directory is a founding member; otherwise it joins as a learner
 * @param bootstrapFile the file that switches {@code bootstrap} on until the node has a data directory; empty if it does not exist
 * @param tls protects the port between the members; empty only if this node's port is on loopback
 * @param https how the ports for clients are protected
 * @param dataDir absolute path of the directory for log, snapshots and vote
 * @param access which tokens are accepted
 * @param limits size limits of operations and of the store
 * @param requestsInFlightMax requests that may wait for consensus at once
 * @param watchersMax watches that may be open at once
 * @param watchProgress idle time after which a watcher gets a progress event
 * @param requestTimeout how long a request waits if the caller gives no timeout
 * @param requestTimeoutMax longest timeout that a caller may give
 * @param slowRequest requests that take this long or longer are logged; zero for none
 * @param raft how the members find, monitor and elect each other
 * @param readyLagEntriesMax a node that is more entries behind the leader is not ready
 * @param identityLimits limits for one identity
 * @param audit settings of the audit log
 * @param console whether the node serves the console, and how users log in there
 */
public record NodeConfig(
        String nodeId,
        String clusterName,
        List<Member> members,
        boolean bootstrap,
        Optional<Path> bootstrapFile,
        Optional<ClusterTls> tls,
        HttpsSettings https,
        Path dataDir,
        AccessSettings access,
        LimitSettings limits,
        int requestsInFlightMax,
        int watchersMax,
        Duration watchProgress,
        Duration requestTimeout,
        Duration requestTimeoutMax,
        Duration slowRequest,
        RaftSettings raft,
        long readyLagEntriesMax,
        IdentityLimits identityLimits,
        AuditSettings audit,
        ConsoleSettings console) {

    public NodeConfig {
        members = List.copyOf(members);
    }

    /** Returns the address at which this node listens for the other members. */
    public HostPort address() {
        return self().address().orElseThrow();
    }

    /** Returns this node's entry in {@link #members}. */
    public Member self() {
        return members.stream()
                .filter(member -> member.id().equals(nodeId))
                .findFirst()
                .orElseThrow();
    }
}
