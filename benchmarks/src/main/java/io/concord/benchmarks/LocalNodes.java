package io.concord.benchmarks;

import io.concord.core.command.Command;
import io.concord.core.command.Origin;
import io.concord.core.model.Author;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Reply;
import io.concord.server.audit.AuditSettings;
import io.concord.server.config.ConfigReader;
import io.concord.server.config.Discovery;
import io.concord.server.config.IdentityLimits;
import io.concord.server.config.LimitSettings;
import io.concord.server.config.Member;
import io.concord.server.config.NodeConfig;
import io.concord.server.config.RaftSettings;
import io.concord.server.config.ReadBarrier;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/** Nodes of one cluster in this process. They talk over TCP on loopback, and each has its own directory. */
final class LocalNodes implements AutoCloseable {
    private static final NodeConfig DEFAULTS = ConfigReader.readEmbedded(Map.of(
            "concord.node.id", "n1", "concord.cluster.members", "n1=127.0.0.1:7800", "concord.auth.enabled", "false"));
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int THREE = 3;
    private static final int FIRST_PORT = Integer.getInteger("benchmark.first-port", 0);

    private final Path directory;
    private final Path stack;
    private final List<Integer> ports = new ArrayList<>();
    private final List<RaftNode> nodes = new ArrayList<>();
    private final AtomicLong requests = new AtomicLong();

    /** Starts three nodes. */
    LocalNodes(Path parent, Path stack) throws IOException {
        this(parent, stack, THREE);
    }

    LocalNodes(Path parent, Path stack, int size) throws IOException {
        this.directory = Files.createTempDirectory(Files.createDirectories(parent), "nodes");
        this.stack = stack;
        for (var i = 0; i < size; i++) {
            try (var socket =
                    new ServerSocket(FIRST_PORT == 0 ? 0 : FIRST_PORT + i, 1, InetAddress.getLoopbackAddress())) {
                ports.add(socket.getLocalPort());
            }
        }
        for (var i = 0; i < size; i++) {
            nodes.add(start(i, true));
        }
        awaitLeader();
    }

    RaftNode leader() {
        return nodes.stream()
                .filter(node -> node.cluster().status().local().role().equals("leader"))
                .findFirst()
                .orElseThrow();
    }

    RaftNode follower() {
        return nodes.stream()
                .filter(node -> !node.cluster().status().local().role().equals("leader"))
                .findFirst()
                .orElseThrow();
    }

    /** Stops a follower, deletes its directory and starts it again as a learner. */
    RaftNode replaceFollower() throws IOException {
        var old = follower();
        var i = nodes.indexOf(old);
        old.close();
        delete(directory.resolve("n" + (i + 1)));
        nodes.set(i, start(i, false));
        return nodes.get(i);
    }

    Path firstDirectory() {
        return directory.resolve("n1");
    }

    void stopFirst() {
        nodes.get(0).close();
    }

    /** Starts the first node again on its old directory, and waits until there is a leader. */
    void startFirst() {
        nodes.set(0, start(0, false));
        awaitLeader();
    }

    CompletionStage<Reply> put(RaftNode node, String key, byte[] value) {
        return write(
                node,
                new DataOperation.Put(
                        new EntryName(Namespace.DEFAULT, new Key(key)),
                        Value.of(value, "application/octet-stream"),
                        Precondition.none(),
                        Expiry.byDefault(),
                        false));
    }

    CompletionStage<Reply> write(RaftNode node, Operation operation) {
        var id = new RequestId("r" + requests.incrementAndGet());
        return node.log()
                .append(
                        new Command.Write(
                                new Origin(
                                        new Author("", "benchmark"), id, System.currentTimeMillis(), firstMillis(node)),
                                Command.Write.NO_DEADLINE,
                                operation),
                        Deadline.in(TIMEOUT));
    }

    CompletionStage<?> read(RaftNode node) {
        return node.log().linearizableView(Deadline.in(TIMEOUT));
    }

    /** Returns the time that servers put into the first attempt of a request. */
    private static long firstMillis(RaftNode node) {
        var log = node.log();
        return Math.max(log.clusterTimeMillis(), log.localView().requestHorizonMillis() + 1);
    }

    /** Appends an entry to the log as a read barrier, the alternative to ReadIndex. */
    CompletionStage<?> barrier(RaftNode node) {
        return node.log().append(new Command.Tick(System.currentTimeMillis()), Deadline.in(TIMEOUT));
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(RaftNode::close);
        delete(directory);
    }

    private void awaitLeader() {
        var end = System.nanoTime() + TIMEOUT.toNanos();
        while (nodes.stream().anyMatch(node -> node.cluster().status().leader().isEmpty())) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("no leader within " + TIMEOUT);
            }
            Thread.onSpinWait();
        }
    }

    private RaftNode start(int i, boolean founding) {
        var members = new ArrayList<Member>();
        for (var j = 0; j < ports.size(); j++) {
            members.add(new Member("n" + (j + 1), "127.0.0.1", ports.get(j)));
        }
        var id = "n" + (i + 1);
        var node = new RaftNode(
                new NodeConfig(
                        id,
                        "benchmark",
                        members,
                        founding,
                        Optional.empty(),
                        Optional.empty(),
                        DEFAULTS.https(),
                        directory.resolve(id),
                        DEFAULTS.access(),
                        new LimitSettings(8 << 20, 512, 4 << 20, 1000, 4 << 20, 60, 0),
                        30_000,
                        2_000,
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(10),
                        Duration.ofSeconds(60),
                        Duration.ZERO,
                        new RaftSettings(
                                stack,
                                new Discovery.Listed(),
                                Duration.ofSeconds(1),
                                Duration.ofSeconds(5),
                                256 << 20,
                                false,
                                ReadBarrier.READ_INDEX,
                                true),
                        1000,
                        new IdentityLimits(0, 0, 1, 0, 0),
                        new AuditSettings(directory.resolve("audit.jsonl"), 1, Duration.ofDays(1), 1, true, Set.of()),
                        DEFAULTS.console()),
                Clock.systemUTC(),
                "benchmark",
                RaftNode.Times.IGNORED);
        node.start();
        return node;
    }

    private static void delete(Path tree) throws IOException {
        try (var files = Files.walk(tree)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
