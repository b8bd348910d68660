package io.concord.server.ops;

import static io.concord.server.ops.NodeMetrics.described;

import io.concord.core.model.Limits;
import io.concord.core.state.KeyspaceView;
import io.concord.server.audit.AuditLog;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.batch.Connections;
import io.concord.server.service.AccessControl;
import io.concord.server.service.Cluster;
import io.concord.server.service.ClusterHealth;
import io.concord.server.service.ClusterStatus;
import io.concord.server.service.DiskUse;
import io.concord.server.service.MemberReport;
import io.concord.server.service.MemberStatus;
import io.concord.server.service.ReplicatedLog;
import io.concord.server.service.watch.WatchHub;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.Tag;

/** Gauges that read their values from the parts of a node at each scrape. */
@ApplicationScoped
public class NodeGauges {
    private static final double MILLIS_OF_SECOND = 1_000;

    private final MetricRegistry registry;

    @Inject
    public NodeGauges(MetricRegistry registry) {
        this.registry = registry;
    }

    /** For the container's proxy only. */
    @SuppressWarnings("NullAway")
    protected NodeGauges() {
        this.registry = null;
    }

    /** Registers the state of the audit log. */
    public void watch(AuditLog audit) {
        gauge(
                audit,
                "concord_audit_failing",
                "1 while the audit log cannot be written",
                log -> log.isFailing() ? 1 : 0);
        gauge(
                audit,
                "concord_audit_queued_bytes",
                "Bytes that wait to be written to the audit log",
                AuditLog::queuedCharacters);
    }

    /** Registers the number of open watches and waiting requests. */
    public void watch(WatchHub watches) {
        gauge(watches, "concord_watchers", "Open watches, and requests that wait for a lock", WatchHub::count);
    }

    /** Registers the metrics of the caches. The caller closes them. */
    public CacheMetrics caches() {
        return new CacheMetrics(registry);
    }

    /** Returns the metrics of expiring tokens, which the caller must close. */
    public TokenMetrics tokens() {
        return new TokenMetrics(registry);
    }

    /** Registers the number of standing connections. */
    public void watch(Connections connections) {
        gauge(connections, "concord_connections", "Standing connections of clients", Connections::count);
    }

    /** Registers the number of subscribers that have delayed a writer in the last minute. */
    public void watchDelays(IntSupplier delays) {
        gauge(
                delays,
                "concord_subscriber_delays",
                "Clients with local caches that were suspended in the last minute while a writer waited",
                IntSupplier::getAsInt);
    }

    /** Registers numbers from the replicated state: caches, history, revocations, rules and tokens. */
    public void watch(ReplicatedLog replica) {
        view(
                replica,
                "concord_store_evictable_bytes",
                "Approximate memory of evictable caches, which give way to other data",
                KeyspaceView::evictableBytes);
        view(
                replica,
                "concord_subscribers",
                "Clients that receive invalidations for local caches",
                view -> view.subscriptions().all().size());
        view(
                replica,
                "concord_loan_holders",
                "Clients that borrow entries for a coherent near cache",
                view -> view.loans().holderCount());
        view(
                replica,
                "concord_loan_recalls",
                "Recalls of lent entries since the cluster was created",
                view -> view.loans().recallCount());
        view(
                replica,
                "concord_loan_delays",
                "Times in the last minute that a client has delayed a writer by a second or more",
                view -> view.loans().delaysSince(view.timeMillis() - 60_000).size());
        view(
                replica,
                "concord_history_bytes",
                "Approximate memory of the history",
                view -> view.historyView().bytes());
        view(
                replica,
                "concord_history_bytes_max",
                "Memory that the history may use",
                view -> view.historyView().bytesMax());
        view(replica, "concord_revocations", "Revocations of tokens", KeyspaceView::revocationCount);
        view(replica, "concord_rules", "Access rules", view -> view.rules().size());
        view(
                replica,
                "concord_rules_revision",
                "Revision of the access rules applied on this node",
                view -> view.rules().revision());
        view(
                replica,
                "concord_tokens",
                "Concord's own tokens that have not expired, including revoked ones",
                KeyspaceView::tokenCount);
    }

    /** Registers the number of requests refused for lack of permission. */
    public void watch(AccessControl access) {
        gauge(
                access,
                "concord_access_refusals",
                "Requests that rules or roles refused on this node since its start",
                AccessControl::refusals);
    }

    /** Registers whether the token secret of this node differs from that of the other nodes. */
    public void watch(BooleanSupplier tokensAlarm) {
        gauge(
                tokensAlarm,
                "concord_tokens_secret_mismatch",
                "1 if the secret of this node (concord.tokens.secret) does not decrypt the signing keys",
                alarm -> alarm.getAsBoolean() ? 1 : 0);
    }

    /** Registers the age of the identity provider's keys. */
    public void providerKeys(Supplier<Instant> readAt) {
        gauge(
                readAt,
                "concord_provider_keys_age_seconds",
                "Time since this node last read the keys of the identity provider; since 1970 if it never did",
                watched -> Duration.between(watched.get(), Instant.now()).toMillis() / MILLIS_OF_SECOND);
    }

    /** Registers the time until the certificate of a port expires. */
    public void certificate(String port, Supplier<Optional<Instant>> end) {
        gauge(
                end,
                "concord_certificate_expiry_seconds",
                "Time until the first certificate in the chain of a port expires; NaN if unknown",
                watched -> watched.get()
                        .map(time -> Duration.between(Instant.now(), time).toMillis() / MILLIS_OF_SECOND)
                        .orElse(Double.NaN),
                new Tag("port", port));
    }

    /** Registers whether changed certificate files cannot be used, so that the old certificate stays in use. */
    public void certificateAlarm(BooleanSupplier failing) {
        gauge(
                failing,
                "concord_certificate_reload_failed",
                "1 if changed certificate files cannot be used; the old certificate stays in use",
                alarm -> alarm.getAsBoolean() ? 1 : 0);
    }

    /** Registers values that are constant while the node runs. */
    public void watch(NodeConfig config, String version) {
        constant("concord_watchers_max", "Maximum number of open watches", config.watchersMax());
        constant("concord_revocations_max", "Maximum number of revocations", Limits.REVOCATIONS_MAX);
        constant(
                "concord_start_time_seconds",
                "Start time of the process, in seconds since 1970",
                ManagementFactory.getRuntimeMXBean().getStartTime() / MILLIS_OF_SECOND);
        constant(
                "concord_info",
                "Always 1; the labels have the node and its version",
                1,
                new Tag("version", version),
                new Tag("node", config.nodeId()));
    }

    /** Registers how much of the disk is used. */
    public void watch(DiskUse disk) {
        gauge(disk, "concord_log_bytes", "Size of the log's files", DiskUse::logBytes);
        gauge(disk, "concord_data_bytes", "Size of all files in the data directory", DiskUse::dataBytes);
        gauge(disk, "concord_disk_free_bytes", "Free space on the disk of the data directory", DiskUse::freeBytes);
        gauge(disk, "concord_disk_total_bytes", "Size of the disk of the data directory", DiskUse::totalBytes);
    }

    /** Registers the state of the node, of its store and of the cluster as the node sees it. */
    public void watch(Cluster cluster) {
        gauge(
                cluster,
                "concord_state_mismatch",
                "1 if the states of the members differ",
                node -> node.alarm().isPresent() ? 1 : 0);
        gauge(
                cluster,
                "concord_node_stopped",
                "1 if the node has stopped itself and must be restarted",
                node -> node.failure().isPresent() ? 1 : 0);
        gauge(
                cluster,
                "concord_health_faults",
                "Faults of the cluster that this node knows; 'concord status' names them",
                node -> ClusterHealth.of(node).faults().size());
        gauge(
                cluster,
                "concord_cluster_hash",
                "A hash of the cluster's id, which is equal in all members; NaN until the node knows the id",
                node -> node.status()
                        .clusterId()
                        .map(id -> (double) Integer.toUnsignedLong(id.hashCode()))
                        .orElse(Double.NaN));
        NodeMetrics.ROLES.forEach(role -> gauge(
                cluster,
                "concord_raft_role",
                "1 for the current role of the node, 0 for the other roles",
                node -> node.status().local().role().equals(role) ? 1 : 0,
                new Tag("role", role)));
        status(
                cluster,
                "concord_raft_has_leader",
                "1 if a leader is known",
                status -> status.leader().isPresent() ? 1 : 0);
        status(cluster, "concord_raft_term", "Raft term", ClusterStatus::term);
        status(
                cluster,
                "concord_raft_reachable_voters",
                "Voting members that this node reaches, including itself",
                ClusterStatus::reachableVoters);
        status(
                cluster,
                "concord_raft_voters",
                "Voting members",
                status -> status.members().stream().filter(MemberStatus::voter).count());
        status(cluster, "concord_raft_majority", "Voting members needed for a majority", ClusterStatus::majority);
        status(
                cluster,
                "concord_raft_lag_entries",
                "Log entries that the leader has committed and this node has not applied; NaN if unknown",
                status -> status.lag().map(Long::doubleValue).orElse(Double.NaN));
        status(
                cluster,
                "concord_store_memory_bytes_max",
                "Memory limit of the store, set by the member with the smallest heap. Writes "
                        + "that would exceed it are refused",
                ClusterStatus::memoryBytesMax);
        local(cluster, "concord_raft_commit_index", "Highest index known to be committed", MemberReport::commitIndex);
        local(
                cluster,
                "concord_raft_applied_index",
                "Highest index applied to the state of this node",
                MemberReport::appliedIndex);
        local(cluster, "concord_raft_last_index", "Highest index in the log", MemberReport::lastIndex);
        local(cluster, "concord_store_revision", "Revision of the store", MemberReport::revision);
        local(cluster, "concord_store_entries", "Entries in the store", MemberReport::entries);
        local(cluster, "concord_store_memory_bytes", "Approximate memory used by the store", MemberReport::memoryBytes);
        local(cluster, "concord_store_bytes", "Bytes of keys and values in the store", MemberReport::bytes);
    }

    private void view(ReplicatedLog replica, String name, String description, ToDoubleFunction<KeyspaceView> value) {
        gauge(replica, name, description, log -> value.applyAsDouble(log.localView()));
    }

    private void local(Cluster cluster, String name, String description, ToDoubleFunction<MemberReport> value) {
        status(cluster, name, description, status -> value.applyAsDouble(status.local()));
    }

    private void status(Cluster cluster, String name, String description, ToDoubleFunction<ClusterStatus> value) {
        gauge(cluster, name, description, node -> value.applyAsDouble(node.status()));
    }

    private void constant(String name, String description, double value, Tag... tags) {
        gauge(value, name, description, Double::doubleValue, tags);
    }

    private <T> void gauge(T source, String name, String description, ToDoubleFunction<T> value, Tag... tags) {
        registry.gauge(described(name, description), source, value::applyAsDouble, tags);
    }
}
