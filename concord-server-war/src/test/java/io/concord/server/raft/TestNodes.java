package io.concord.server.raft;

import static io.concord.server.config.TestSettings.DEFAULTS;

import io.concord.server.audit.AuditSettings;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.config.Discovery;
import io.concord.server.config.HostPort;
import io.concord.server.config.IdentityLimits;
import io.concord.server.config.LimitSettings;
import io.concord.server.config.Member;
import io.concord.server.config.NodeConfig;
import io.concord.server.config.RaftSettings;
import io.concord.server.config.ReadBarrier;
import io.concord.server.raft.requests.Quorum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jgroups.raft.Options;
import org.jgroups.raft.Settable;

/** Configurations of nodes on loopback with free ports and data under {@code target}. */
public final class TestNodes {
    /** The shipped stack file. */
    public static final Path STACK = Path.of("../liberty-config/src/main/liberty/config/concord-stack.xml");

    /** Tests of other modules, which may run at the same time, use ports from 20,000 on. */
    private static final int PORT_MIN = 10_000;

    private static final int PORT_MAX = 19_900;

    /**
     * UDP sockets on all ports returned so far, open until this process ends. They reserve the port numbers, for tests in this
     * process and in others, even while no node listens there.
     */
    // Justification: the ports belong to the process, so does their list.
    private static final Queue<DatagramSocket> TAKEN = new ConcurrentLinkedQueue<>();

    private TestNodes() {}

    /** Returns a quorum that always has a majority. Only this node may have failed. */
    public static Quorum quorum(Supplier<Optional<String>> failure) {
        return new Quorum() {
            @Override
            public int reachable() {
                return 2;
            }

            @Override
            public int majority() {
                return 2;
            }

            @Override
            public Optional<String> failure() {
                return failure.get();
            }
        };
    }

    /** Returns a fake leader that answers commands with this function. It takes no queries. */
    public static Settable leader(Function<byte[], CompletableFuture<byte[]>> answers) {
        return new Settable() {
            @Override
            public CompletableFuture<byte[]> setAsync(byte[] command, int offset, int length, Options options) {
                return answers.apply(command);
            }

            @Override
            public CompletableFuture<byte[]> getAsync(byte[] query, int offset, int length, Options options) {
                throw new AssertionError("reads go through the barrier");
            }
        };
    }

    public static NodeConfig config(String id, List<Integer> ports, String directory) {
        return config(id, ports, directory, STACK, Optional.empty());
    }

    /** Returns the configuration of a node that founds no cluster and writes a snapshot after this many bytes of the log. */
    public static NodeConfig joining(NodeConfig config, long snapshotLogBytes) {
        return changed(config, false, snapshotLogBytes);
    }

    /** Returns the configuration of a node that writes a snapshot after this many bytes of the log. */
    public static NodeConfig snapshotting(NodeConfig config, long snapshotLogBytes) {
        return changed(config, config.bootstrap(), snapshotLogBytes);
    }

    /** Returns the configuration of a node whose reads go through the log. */
    public static NodeConfig readingThroughLog(NodeConfig config) {
        return changed(config, config.bootstrap(), config.raft().snapshotLogBytes(), ReadBarrier.LOG);
    }

    /** Returns the configuration with another election timeout, for clusters whose leader must not change by chance. */
    public static NodeConfig withElectionTimeout(NodeConfig config, Duration electionTimeout) {
        return changed(
                config,
                config.bootstrap(),
                new RaftSettings(
                        config.raft().stack(),
                        config.raft().discovery(),
                        electionTimeout,
                        config.raft().failureTimeout(),
                        config.raft().snapshotLogBytes(),
                        false,
                        config.raft().readBarrier(),
                        config.raft().autoReplace()));
    }

    public static NodeConfig replacingAutomatically(NodeConfig config) {
        var raft = config.raft();
        return changed(
                config,
                config.bootstrap(),
                new RaftSettings(
                        raft.stack(),
                        raft.discovery(),
                        raft.electionTimeout(),
                        raft.failureTimeout(),
                        raft.snapshotLogBytes(),
                        false,
                        raft.readBarrier(),
                        true));
    }

    /** Returns the configuration with another entry for the node itself. */
    public static NodeConfig withSelf(NodeConfig config, Member self) {
        var members = config.members().stream()
                .map(member -> member.id().equals(self.id()) ? self : member)
                .toList();
        return changed(config, members, config.bootstrap(), config.raft());
    }

    /** Returns the configuration with another host for all members. */
    public static NodeConfig on(String host, NodeConfig config) {
        var members = config.members().stream()
                .map(member ->
                        new Member(member.id(), member.address().map(address -> new HostPort(host, address.port()))))
                .toList();
        return changed(config, members, config.bootstrap(), config.raft());
    }

    private static NodeConfig changed(NodeConfig config, boolean bootstrap, long snapshotLogBytes) {
        return changed(config, bootstrap, snapshotLogBytes, config.raft().readBarrier());
    }

    private static NodeConfig changed(
            NodeConfig config, boolean bootstrap, long snapshotLogBytes, ReadBarrier readBarrier) {
        return changed(
                config,
                bootstrap,
                new RaftSettings(
                        config.raft().stack(),
                        config.raft().discovery(),
                        config.raft().electionTimeout(),
                        config.raft().failureTimeout(),
                        snapshotLogBytes,
                        false,
                        readBarrier,
                        config.raft().autoReplace()));
    }

    /**
     * Returns the configuration with another discovery method and another address of the node itself. The addresses of the other
     * members are configured only for static discovery.
     */
    public static NodeConfig discovering(NodeConfig config, Discovery discovery, HostPort own) {
        var members = config.members().stream()
                .map(member -> new Member(
                        member.id(),
                        member.id().equals(config.nodeId())
                                ? Optional.of(own)
                                : member.address().filter(address -> discovery instanceof Discovery.Listed)))
                .toList();
        return changed(
                config,
                members,
                config.bootstrap(),
                new RaftSettings(
                        config.raft().stack(),
                        discovery,
                        config.raft().electionTimeout(),
                        config.raft().failureTimeout(),
                        config.raft().snapshotLogBytes(),
                        false,
                        config.raft().readBarrier(),
                        config.raft().autoReplace()));
    }

    private static NodeConfig changed(NodeConfig config, boolean bootstrap, RaftSettings raft) {
        return changed(config, config.members(), bootstrap, raft);
    }

    private static NodeConfig changed(NodeConfig config, List<Member> members, boolean bootstrap, RaftSettings raft) {
        return new NodeConfig(
                config.nodeId(),
                config.clusterName(),
                members,
                bootstrap,
                config.bootstrapFile(),
                config.tls(),
                config.https(),
                config.dataDir(),
                config.access(),
                config.limits(),
                config.requestsInFlightMax(),
                config.watchersMax(),
                config.watchProgress(),
                config.requestTimeout(),
                config.requestTimeoutMax(),
                config.slowRequest(),
                raft,
                config.readyLagEntriesMax(),
                config.identityLimits(),
                config.audit(),
                config.console());
    }

    /** Deletes a directory that an earlier run left. */
    public static void empty(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (var files = Files.walk(directory)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    public static NodeConfig config(
            String id, List<Integer> ports, String directory, Path stack, Optional<ClusterTls> certificates) {
        var members = IntStream.range(0, ports.size())
                .mapToObj(i -> new Member("n" + (i + 1), "127.0.0.1", ports.get(i)))
                .toList();
        return new NodeConfig(
                id,
                directory,
                members,
                true,
                Optional.empty(),
                certificates,
                DEFAULTS.https(),
                Path.of("target", directory, id).toAbsolutePath(),
                DEFAULTS.access(),
                new LimitSettings(1 << 20, 512, 4 << 20, 1000, 4 << 20, 60, 0),
                1000,
                1000,
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                Duration.ofSeconds(60),
                Duration.ZERO,
                new RaftSettings(
                        stack,
                        new Discovery.Listed(),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        64 << 20,
                        false,
                        ReadBarrier.READ_INDEX,
                        // The tests decide when a new disk gets its vote.
                        false),
                1000,
                new IdentityLimits(0, 0, 1, 0, 0),
                new AuditSettings(Path.of("audit.jsonl"), 1, Duration.ofDays(1), 1, true, Set.of()),
                DEFAULTS.console());
    }

    /**
     * Returns free ports that no other test gets. They are below the range of outgoing connections, because a connection of the
     * nodes themselves could take a port from that range.
     */
    public static List<Integer> ports(int count) {
        var random = new SecureRandom();
        var ports = new ArrayList<Integer>();
        while (ports.size() < count) {
            var port = PORT_MIN + random.nextInt(PORT_MAX - PORT_MIN);
            if (take(port) && isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static boolean take(int port) {
        try {
            TAKEN.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            return true;
        } catch (BindException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (BindException e) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
