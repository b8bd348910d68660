package io.concord.server;

import io.concord.server.audit.AuditLog;
import io.concord.server.config.ConfigReader;
import io.concord.server.config.InvalidConfigurationException;
import io.concord.server.config.NodeConfig;
import io.concord.server.http.batch.Connections;
import io.concord.server.http.callers.Callers;
import io.concord.server.http.warmup.WarmUp;
import io.concord.server.ops.ClusterEvents;
import io.concord.server.ops.EventMetrics;
import io.concord.server.ops.NodeGauges;
import io.concord.server.ops.NodeMetrics;
import io.concord.server.ops.TokenAlarm;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.AccessControl;
import io.concord.server.service.BackupService;
import io.concord.server.service.BatchLimits;
import io.concord.server.service.BatchService;
import io.concord.server.service.Cluster;
import io.concord.server.service.ClusterService;
import io.concord.server.service.DiagnosisService;
import io.concord.server.service.MemoryGuard;
import io.concord.server.service.NodeDiagnosis;
import io.concord.server.service.RecentTimes;
import io.concord.server.service.ReplicatedLog;
import io.concord.server.service.RevocationService;
import io.concord.server.service.ScratchStore;
import io.concord.server.service.SigningKeyLookup;
import io.concord.server.service.StoreLimits;
import io.concord.server.service.StoreService;
import io.concord.server.service.TokenService;
import io.concord.server.service.locks.LockService;
import io.concord.server.service.rate.RateLimits;
import io.concord.server.service.rate.RateSettings;
import io.concord.server.service.watch.WatchService;
import io.concord.server.token.OwnTokens;
import io.concord.server.token.SecretProofs;
import io.concord.server.token.TokenKeys;
import io.concord.server.token.TokenSecret;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.ObjectInputFilter;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.time.Clock;
import java.util.Objects;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/** Builds the node from its configuration when the application starts, and shuts it down when the application stops. */
@ApplicationScoped
public class ConcordServer {
    private static final System.Logger LOG = System.getLogger(ConcordServer.class.getName());

    private final AccessControl access = new AccessControl();
    private final RecentTimes syncs = new RecentTimes(System::nanoTime);
    private @Nullable NodeConfig config;
    private @Nullable RaftNode node;
    private @Nullable NodeCertificates certificates;
    private @Nullable NodeWatches watches;
    private @Nullable Connections connections;
    private @Nullable EarlyEnd connectionsEnd;
    private @Nullable TokenKeys tokenKeys;
    private @Nullable AuditLog audit;
    private @Nullable RateLimits rates;
    private @Nullable Callers callers;
    private @Nullable NodeWarmUp warmUp;

    /** Starts the node. If that fails, logs the reason in one message and ends the process. */
    void start(
            @Observes Startup event,
            NodeMetrics metrics,
            NodeGauges gauges,
            EventMetrics counts,
            ClusterEvents events) {
        try {
            var read = ConfigReader.read(ConfigProvider.getConfig());
            if (!read.access().enabled()) {
                LOG.log(
                        Level.WARNING,
                        "concord.auth.enabled is false: every client that can reach this node can read and change all data");
            }
            warnOfDeserialization();
            ClientPorts.requireFree(ConfigProvider.getConfig());
            certificates = NodeCertificates.start(ConfigProvider.getConfig(), read, gauges);
            config = read;
            audit = NodeAudit.start(read, metrics.auditMeter(), Clock.systemUTC());
            gauges.watch(audit);
            rates = new RateLimits(rateSettings(read), metrics.rateMeter(), System::nanoTime);
            node = new RaftNode(
                    read,
                    Clock.systemUTC(),
                    BuildVersion.read(),
                    new RaftNode.Times(
                            metrics.applyTimes(), metrics.syncTimes().andThen(syncs), metrics.commitTimes()));
            metrics.begin();
            counts.begin();
            node.onEvent(events);
            watches = NodeWatches.start(node.log(), read, metrics.watchMeter(), access);
            connections = new Connections(read.https(), read.requestsInFlightMax(), read.watchersMax());
            connectionsEnd = EarlyEnd.of("concord-connection-shutdown", connections::close);
            gauges.watch(connections);
            var keys = tokenKeys(read);
            tokenKeys = keys;
            var log = node.log();
            log.onApplied(() -> keys.look(log.localView().signingKeys()));
            node.start();
            gauges.watch(node.cluster());
            gauges.watch(node.log());
            gauges.watch(() -> keys.alarm(log.localView().signingKeys()).isPresent());
            gauges.watch(watches.hub());
            gauges.watch(access);
            gauges.watch(node.disk());
            gauges.watch(read, BuildVersion.read());
            callers = callers(read, log);
            warmUp = NodeWarmUp.start(read, node, callers.warmUpToken());
        } catch (InvalidConfigurationException | NodeStartException | UncheckedIOException e) {
            LOG.log(Level.ERROR, e.getMessage());
            FailedStart.exit(e);
            throw e;
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "Concord does not start", e);
            FailedStart.exit(e);
            throw e;
        }
    }

    private static TokenKeys tokenKeys(NodeConfig config) {
        return new TokenKeys(config.access().tokensSecret().map(TokenSecret::new), config.clusterName());
    }

    private static RateSettings rateSettings(NodeConfig config) {
        var limits = config.identityLimits();
        return new RateSettings(limits.requestsPerSecond(), limits.bytesPerSecond(), limits.burstSeconds());
    }

    /**
     * Warns if no filter for deserialization is set. It is a JVM option, and the operator's own options may have replaced the
     * default ones.
     */
    private static void warnOfDeserialization() {
        if (ObjectInputFilter.Config.getSerialFilter() == null) {
            LOG.log(
                    Level.WARNING,
                    "jdk.serialFilter is not set, so this server may deserialize data that a client sends;"
                            + " add -Djdk.serialFilter=!* to its jvm.options");
        }
    }

    @PreDestroy
    void stop() {
        if (warmUp != null) {
            warmUp.requests().close();
        }
        if (connectionsEnd != null) {
            connectionsEnd.close();
        }
        if (watches != null) {
            watches.close();
        }
        if (node != null) {
            node.close();
        }
        if (certificates != null) {
            certificates.close();
        }
        if (audit != null) {
            audit.close();
        }
    }

    private RaftNode node() {
        return started(node);
    }

    private static <T> T started(@Nullable T part) {
        return Objects.requireNonNull(part, "the node has not started");
    }

    @Produces
    @Singleton
    NodeConfig config() {
        return started(config);
    }

    @Produces
    @Singleton
    AuditLog audit() {
        return started(audit);
    }

    @Produces
    @Singleton
    BackupService backups(StoreService store) {
        var started = node();
        return new BackupService(store, started.cluster(), Clock.systemUTC());
    }

    @Produces
    @Singleton
    RateLimits rates() {
        return started(rates);
    }

    @Produces
    @Singleton
    Cluster cluster() {
        return node().cluster();
    }

    @Produces
    @Singleton
    ClusterService clusterService() {
        var started = node();
        return new ClusterService(started.cluster(), started.control(), started.log(), access);
    }

    @Produces
    @Singleton
    DiagnosisService diagnoses() {
        var started = node();
        return new DiagnosisService(
                started.cluster(),
                started.log(),
                access,
                new DiagnosisService.Instruments(started.disk(), syncs, started(certificates)::all, started.peers()),
                new NodeDiagnosis.Allowances(
                        config().raft().electionTimeout(), config().access().clockSkew()),
                Clock.systemUTC());
    }

    @Produces
    @Singleton
    WatchService watchService() {
        return started(watches).service();
    }

    @Produces
    @Singleton
    LockService locks(StoreService store) {
        var running = started(watches);
        return new LockService(store, running.turns(), running.hub());
    }

    @Produces
    @Singleton
    Connections connections() {
        return started(connections);
    }

    @Produces
    @Singleton
    StoreService store() {
        var started = node();
        var limits = config().limits();
        return new StoreService(
                started.log(),
                Clock.systemUTC(),
                new StoreLimits(
                        limits.valueBytesMax(),
                        limits.transactionOperationsMax(),
                        limits.transactionBytesMax(),
                        leasesPerCallerMax()),
                new MemoryGuard(() -> started.log().localView().memoryBytes(), started.cluster()::memoryBytesMax),
                access);
    }

    /**
     * Returns 0, which means no limit, if access control is off: all callers then have the same identity and share their leases.
     */
    private int leasesPerCallerMax() {
        return config().access().enabled() ? config().identityLimits().leasesMax() : 0;
    }

    @Produces
    @Singleton
    RevocationService revocations(StoreService store) {
        return new RevocationService(store, Clock.systemUTC());
    }

    @Produces
    @Singleton
    TokenKeys tokenKeys() {
        return started(tokenKeys);
    }

    /**
     * Reports that the token secret of this node is wrong. The node stays ready for requests, but an operator must correct the
     * secret.
     */
    @Produces
    @Singleton
    TokenAlarm tokenAlarm(TokenKeys keys) {
        var log = node().log();
        return () -> keys.alarm(log.localView().signingKeys());
    }

    @Produces
    @Singleton
    TokenService tokens(StoreService store, TokenKeys keys) {
        return new TokenService(store, keys);
    }

    @Produces
    @Singleton
    Callers callers() {
        return started(callers);
    }

    @Produces
    @Singleton
    WarmUp warmUp() {
        return started(warmUp).requests();
    }

    @Produces
    @Singleton
    ScratchStore scratch() {
        return started(warmUp).store();
    }

    private static Callers callers(NodeConfig config, ReplicatedLog log) {
        var access = config.access();
        var own = new OwnTokens(config.clusterName(), access.clockSkew(), new SigningKeyLookup(log)::find);
        var proofs =
                new SecretProofs(access.tokensSecret().map(TokenSecret::new), config.clusterName(), access.clockSkew());
        return new Callers(access, config.https().clients(), log, own, proofs, Clock.systemUTC());
    }

    @Produces
    @Singleton
    BatchService batches(StoreService store) {
        var started = node();
        var limits = config().limits();
        return new BatchService(
                started.log(), store, new BatchLimits(limits.batchOperationsMax(), limits.batchBytesMax()));
    }
}
