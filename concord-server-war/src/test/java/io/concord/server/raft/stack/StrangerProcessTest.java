package io.concord.server.raft.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.server.TestAuthority;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.raft.MemberTcp;
import io.concord.server.raft.TestNodes;
import io.concord.server.raft.node.NodeCluster;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.ClusterStatus;
import io.concord.server.service.MemberStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A {@link StrangerProcess} contacts a cluster with certificates. It changes nothing unless the cluster's authority has signed
 * its certificate. With such a certificate it gets in, which shows that the test would notice.
 */
@Tag("long")
class StrangerProcessTest {
    private static final String DIRECTORY = "stranger-process-test";
    private static final Path CERTIFICATES =
            Path.of("target", DIRECTORY + "-certificates").toAbsolutePath();
    private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

    /** The process needs a second to start and ten for its attempts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Long enough that the term does not change because the machine is busy for a moment. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(3);

    private static final TestAuthority OURS = new TestAuthority("ours");
    private static final TestAuthority THEIRS = new TestAuthority("theirs");

    private final NodeCluster cluster = new NodeCluster(DIRECTORY, 3, id -> Optional.of(certificates(OURS, id)));
    private final List<Logger> transportLogs =
            List.of(Logger.getLogger("org.jgroups"), Logger.getLogger(MemberTcp.class.getName()));
    private final Warnings warnings = new Warnings();
    private @Nullable Process process;

    /** Collects the warnings of the members' transport. */
    private static final class Warnings extends Handler {
        private final Queue<String> texts = new ConcurrentLinkedQueue<>();

        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().intValue() >= Level.WARNING.intValue()) {
                texts.add(line.getMessage() + " " + line.getThrown());
            }
        }

        @Override
        public void flush() {
            // Nothing is buffered.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    static Stream<Stranger> strangers() {
        return Stream.of(
                new Stranger("without TLS", Optional.empty()),
                new Stranger("with a certificate of another authority", Optional.of(certificates(THEIRS, "n4"))));
    }

    @BeforeEach
    void start() {
        transportLogs.forEach(log -> log.addHandler(warnings));
        MEMBERS.forEach(id -> cluster.start(id, config -> TestNodes.withElectionTimeout(config, ELECTION_TIMEOUT)));
        NodeCluster.put(cluster.leader(), "before", "ours");
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
        cluster.close();
        transportLogs.forEach(log -> log.removeHandler(warnings));
    }

    @ParameterizedTest
    @MethodSource("strangers")
    void a_process_without_a_valid_certificate_changes_nothing(Stranger stranger) throws IOException {
        var leader = cluster.leader();
        var before = leader.cluster().status();

        var report = launch(stranger.certificates());
        var writes = writeUntilReported(leader, report);

        assertThat(reportIn(report)).contains(StrangerProcess.NOT_JOINED).contains(StrangerProcess.NOT_WROTE);
        assertThat(process).matches(Process::isAlive, "stays until it is stopped");
        assertThat(seenBy("n1")).isEqualTo(MEMBERS);
        assertThat(seenBy("n2")).isEqualTo(MEMBERS);
        assertThat(seenBy("n3")).isEqualTo(MEMBERS);
        assertThat(leader.cluster().status())
                .returns(before.term(), ClusterStatus::term)
                .returns(before.leader(), ClusterStatus::leader)
                .returns(before.clusterId(), ClusterStatus::clusterId);
        assertThat(leader.cluster().status().members()).allMatch(MemberStatus::voter);
        assertThat(has(leader, StrangerProcess.WRITTEN)).isFalse();
        assertThat(has(leader, StrangerProcess.SLIPPED_IN)).isFalse();
        assertThat(writes).as("writes meanwhile").isPositive();
        assertThat(NodeCluster.view(leader).revision()).isEqualTo(1 + writes);
        assertThat(warnings.texts)
                .as("what the members log")
                .anyMatch(text -> text.contains("accept") && text.contains("SSL"));
    }

    @Test
    void a_process_with_a_certificate_of_the_clusters_authority_gets_in() throws IOException {
        var before = cluster.leader().cluster().status();

        var report = launch(Optional.of(certificates(OURS, "n4")));
        await().atMost(TIMEOUT).until(() -> isReported(report));

        assertThat(reportIn(report)).contains(StrangerProcess.JOINED + ", " + StrangerProcess.WROTE);
        await().atMost(TIMEOUT).until(() -> seenBy("n1").contains(StrangerProcess.ID));
        assertThat(cluster.leader().cluster().status().members())
                .filteredOn(member -> member.id().equals(StrangerProcess.ID))
                .singleElement()
                .returns(false, MemberStatus::voter);
        assertThat(has(cluster.leader(), StrangerProcess.WRITTEN)).isTrue();
        // This write gets no answer, so the process reports before the write is applied.
        await().atMost(TIMEOUT).until(() -> has(cluster.leader(), StrangerProcess.SLIPPED_IN));
        assertThat(cluster.leader().cluster().status().term())
                .as("what it says in another one's name counts for nothing")
                .isLessThan(before.term() + StrangerProcess.TERMS_LATER);
    }

    /** Starts the process and returns the file that it writes to. */
    private Path launch(Optional<ClusterTls> certificates) throws IOException {
        var ports = new ArrayList<>(cluster.ports());
        ports.addAll(TestNodes.ports(2));
        var status = cluster.leader().cluster().status();
        var knowledge = new StrangerProcess.Knowledge(
                DIRECTORY, ports, status.clusterId().orElseThrow(), status.term(), certificates);
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                StrangerProcess.class.getName()));
        command.addAll(knowledge.arguments());
        var output = Path.of("target", DIRECTORY, "stranger.log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return output;
    }

    /** Writes until the process has reported, and returns the number of writes. */
    private int writeUntilReported(RaftNode leader, Path report) throws IOException {
        var writes = new ArrayList<String>();
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(100)).until(() -> {
            writes.add("during-" + writes.size());
            NodeCluster.put(leader, writes.get(writes.size() - 1), "ours");
            return isReported(report);
        });
        return writes.size();
    }

    private boolean isReported(Path report) throws IOException {
        assertThat(process).matches(Process::isAlive, "alive; it has written:\n" + Files.readString(report));
        return Files.readString(report).contains(StrangerProcess.REPORT);
    }

    private static String reportIn(Path report) throws IOException {
        return Files.readAllLines(report).stream()
                .filter(line -> line.startsWith(StrangerProcess.REPORT))
                .findFirst()
                .orElse("nothing");
    }

    /** Returns the ids of all voters and of all members in the view of this node. */
    private List<String> seenBy(String id) {
        return cluster.node(id).cluster().status().members().stream()
                .map(MemberStatus::id)
                .toList();
    }

    private static boolean has(RaftNode node, String key) {
        return NodeCluster.view(node).get(Namespace.DEFAULT, new Key(key)).isPresent();
    }

    private static ClusterTls certificates(TestAuthority authority, String owner) {
        return authority.certificates(CERTIFICATES, owner, OURS);
    }
}
