package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.command.Command;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Reply;
import io.concord.server.TestWrites;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.TestNodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Three real nodes in one process, over TCP and on disk. Each test leaves all of them running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RaftNodeTest {
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    private final NodeCluster cluster = new NodeCluster("raft-node-test", ALL.size());

    @BeforeAll
    void start() {
        ALL.forEach(cluster::start);
        cluster.leader();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void a_new_cluster_needs_all_members_once_and_then_only_a_majority() {
        try (var founders = new NodeCluster("founders-test", 3)) {
            var first = founders.start("n1");

            assertThat(first.cluster().status().leader()).isEmpty();
            assertThatThrownBy(() -> NodeCluster.put(first, "k", "v"))
                    .hasMessageContaining("to create the cluster; nothing happened; missing: n2, n3");

            founders.start("n2");
            founders.start("n3");
            founders.leader();
            founders.stop("n3");
            assertThat(NodeCluster.put(first, "k", "v").outcome()).isInstanceOf(DataOutcome.Written.class);
        }
    }

    @Test
    void a_write_through_any_node_is_visible_on_every_other_node_at_once() {
        for (var i = 0; i < 30; i++) {
            put(node(i), "k", "v" + i, "r" + i);

            assertThat(get(node(i + 1), "k")).isEqualTo("v" + i);
            assertThat(get(node(i + 2), "k")).isEqualTo("v" + i);
        }
    }

    @Test
    void a_write_as_a_barrier_is_in_the_local_view_of_any_node() {
        for (var i = 0; i < 30; i++) {
            var log = node(i).log();

            var reply = log.appendAsBarrier(TestWrites.put("k", new byte[1], "barrier-" + i), NodeCluster.deadline())
                    .toCompletableFuture()
                    .join();

            assertThat(log.localView().revision())
                    .isGreaterThanOrEqualTo(reply.outcome().revision());
        }
    }

    @Test
    void a_large_value_in_a_reply_reaches_every_node_and_the_leader_does_not_copy_it() {
        var leader = cluster.leader();
        NodeCluster.put(leader, "large", new byte[100_000]);
        for (var id : ALL) {
            var write = TestWrites.put("large", new byte[100_000], "large-" + id);
            var put = (DataOperation.Put) write.operation();
            var stored = NodeCluster.view(leader).get(put.at()).orElseThrow().value();
            var swap = new DataOperation.Put(put.at(), put.value(), put.precondition(), put.expiry(), true);

            var reply = cluster.node(id)
                    .log()
                    .append(new Command.Write(write.origin(), Command.Write.NO_DEADLINE, swap), NodeCluster.deadline())
                    .toCompletableFuture()
                    .join();

            var previous = assertThat(reply.outcome().returned().get(0).value()).isEqualTo(stored);
            if (cluster.node(id) == leader) {
                previous.isSameAs(stored);
            }
        }
    }

    @Test
    void reads_through_the_log_see_every_write() {
        try (var reading = new NodeCluster("read-through-log-test", 3)) {
            ALL.forEach(id -> reading.start(id, TestNodes::readingThroughLog));
            reading.leader();

            for (var i = 0; i < 3; i++) {
                NodeCluster.put(reading.node("n" + (i % 3 + 1)), "k" + i, "v");
                assertThat(NodeCluster.view(reading.node("n" + ((i + 1) % 3 + 1)))
                                .revision())
                        .isEqualTo(i + 1);
            }
        }
    }

    @Test
    void a_request_that_is_retried_on_another_node_is_applied_once() {
        var first = put(node(0), "retried", "v", "same");
        var revision = NodeCluster.view(node(2)).revision();

        var again = put(node(1), "retried", "v", "same");

        assertThat(again).isEqualTo(new Reply(first.outcome(), true));
        assertThat(NodeCluster.view(node(2)).revision()).isEqualTo(revision);
    }

    @Test
    void the_other_nodes_continue_when_the_leader_stops() {
        var leader = cluster.leader().cluster().status().node();
        var others = ALL.stream().filter(id -> !id.equals(leader)).toList();

        cluster.stop(leader);

        NodeCluster.put(cluster.node(others.get(0)), "after", "v");
        assertThat(get(cluster.node(others.get(1)), "after")).isEqualTo("v");
        cluster.start(leader);
        cluster.leader();
    }

    @Test
    void a_start_with_a_port_in_use_is_refused_and_names_the_port() {
        var config = TestNodes.config("n1", cluster.ports(), "raft-node-test-other");

        var second = new RaftNode(config, Clock.systemUTC(), "test", RaftNode.Times.IGNORED);

        assertThatThrownBy(second::start)
                .isInstanceOf(NodeStartException.class)
                .hasFieldOrPropertyWithValue("isTemporary", true)
                .hasMessageContaining(Integer.toString(cluster.ports().get(0)))
                .hasMessageContaining("must be free");
    }

    @Test
    void a_damaged_snapshot_refuses_the_start_and_releases_the_data_directory() throws IOException {
        try (var damaged = new NodeCluster("damaged-snapshot-test", 1)) {
            var node = damaged.start("n1");
            damaged.leader();
            NodeCluster.put(node, "k", "v");
            node.control()
                    .snapshot(NodeCluster.deadline())
                    .toCompletableFuture()
                    .join();
            damaged.stop("n1");
            var data = damaged.config("n1").dataDir().resolve("raft");
            try (var files = Files.newDirectoryStream(data, "snapshot-*")) {
                for (var file : files) {
                    var bytes = Files.readAllBytes(file);
                    bytes[bytes.length / 2] ^= 1;
                    Files.write(file, bytes);
                }
            }

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> damaged.start("n1"))
                        .isInstanceOf(NodeStartException.class)
                        .hasFieldOrPropertyWithValue("isTemporary", false)
                        .hasMessageContaining("snapshot-")
                        .hasMessageContaining("move its data directory away");
            }
        }
    }

    private RaftNode node(int number) {
        return cluster.node(ALL.get(number % ALL.size()));
    }

    private static Reply put(RaftNode node, String key, String value, String requestId) {
        return node.log()
                .append(TestWrites.put(key, value, requestId), NodeCluster.deadline())
                .toCompletableFuture()
                .join();
    }

    private static String get(RaftNode node, String key) {
        var entry = NodeCluster.view(node).get(Namespace.DEFAULT, new Key(key)).orElseThrow();
        return new String(entry.value().toByteArray(), StandardCharsets.UTF_8);
    }
}
