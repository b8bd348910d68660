package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.server.raft.node.NodeProcess.DiskKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Nodes that are killed while clients write: three processes, over TCP and on disk. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("wide")
class KilledNodesTest {
    /** Longer than the pause after which a node refuses writes. */
    private static final long PAUSE_NANOS = 3_000_000_000L;

    private final ProcessCluster cluster = new ProcessCluster("killed-nodes-test", 3, DiskKind.REAL);

    KilledNodesTest() throws IOException {}

    @BeforeEach
    void start() throws IOException {
        cluster.startAll();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void no_acknowledged_write_is_lost_when_all_nodes_are_killed_under_load() throws IOException {
        assertThat(lostWhenAllAreKilled(cluster)).isEmpty();
    }

    /** Shows that the test above would notice a loss. */
    @Test
    @Tag("long")
    void the_loss_of_synced_data_is_detected() throws IOException {
        try (var forgetful = new ProcessCluster("forgetful-disk-test", 1, DiskKind.FORGETFUL)) {
            forgetful.startAll();

            assertThat(lostWhenAllAreKilled(forgetful)).isNotEmpty();
        }
    }

    @Test
    @Tag("long")
    void no_acknowledged_write_is_lost_when_the_leader_is_killed_under_load() throws IOException {
        assertThat(lostWhenKilled("leader", cluster.leader())).isEmpty();
    }

    @Test
    @Tag("long")
    void all_nodes_have_each_acknowledged_write_once_in_their_history_after_the_leader_is_killed() throws IOException {
        var leader = cluster.leader();
        try (var writes = new AcknowledgedWrites(cluster, "config/killed", cluster.ids())) {
            writes.awaitMore();
            cluster.kill(List.of(leader));
            writes.awaitMore();
            cluster.start(leader);
            var acknowledged = writes.finish();
            assertThat(cluster.lost(acknowledged)).isEmpty();

            for (var id : cluster.ids()) {
                assertThat(cluster.node(id).ask("history").join().split(" ", -1))
                        .as("the changed keys in the history of %s", id)
                        .containsAll(acknowledged.keySet())
                        .doesNotHaveDuplicates();
            }
        }
    }

    @Test
    void no_acknowledged_write_is_lost_in_a_rolling_restart_under_load() throws IOException {
        for (var id : cluster.ids()) {
            try (var writes = new AcknowledgedWrites(cluster, "rolling-" + id, cluster.ids())) {
                writes.awaitMore();

                cluster.stop(id);
                writes.awaitMore();

                cluster.start(id);
                assertThat(cluster.lost(writes.finish()))
                        .as("after the restart of %s", id)
                        .isEmpty();
            }
        }
    }

    /** The request waits in the pipe, as an HTTP request would wait in the socket. */
    @Test
    void a_write_that_arrived_while_the_node_was_paused_is_refused() throws Exception {
        var paused = cluster.followers().get(0);
        var leader = cluster.node(cluster.leader());
        cluster.node(paused).pause();
        var late = cluster.node(paused).ask("put", "paused", "old");
        var since = System.nanoTime();
        await().until(() -> System.nanoTime() - since > PAUSE_NANOS);
        leader.ask("put", "paused", "new").join();

        cluster.node(paused).goOn();

        assertThatThrownBy(late::join).hasMessageContaining("this node stood still");
        assertThat(leader.ask("get", "paused").join()).isEqualTo("new");
    }

    @Test
    @Tag("long")
    void no_acknowledged_write_is_lost_when_a_follower_is_killed_under_load() throws IOException {
        assertThat(lostWhenKilled("follower", cluster.followers().get(0))).isEmpty();
    }

    @Test
    @Tag("long")
    void no_write_through_the_other_nodes_fails_when_the_leader_stops_cleanly() {
        var leader = cluster.leader();
        try (var writes = new AcknowledgedWrites(cluster, "clean-stop", cluster.followers())) {
            writes.awaitMore();

            cluster.stop(leader);
            writes.awaitMore();

            assertThat(cluster.lost(writes.finish())).isEmpty();
            assertThat(writes.failed()).isZero();
        }
    }

    @Test
    @Tag("long")
    void a_node_that_lost_its_disk_gets_its_entries_back_and_its_vote_after_promotion() throws IOException {
        var leader = cluster.leader();
        var victim = cluster.followers().get(0);
        cluster.node(leader).ask("put", "before-the-loss", "kept").join();
        cluster.kill(List.of(victim));
        cluster.wipe(victim);

        cluster.start(victim);
        assertThat(cluster.lost(Map.of("before-the-loss", "kept"))).isEmpty();
        assertThat(cluster.node(victim).ask("role").join()).isEqualTo("learner");
        cluster.node(leader).ask("promote", victim).join();

        // Without the old leader, the other two can decide only if both have a vote.
        cluster.kill(List.of(leader));
        cluster.node(cluster.leader()).ask("put", "after-the-loss", "kept").join();
        assertThat(cluster.lost(Map.of("before-the-loss", "kept", "after-the-loss", "kept")))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void a_minority_refuses_reads_and_writes_and_answers_every_request() {
        var leader = cluster.leader();
        var survivor = cluster.node(leader);
        survivor.ask("put", "before-the-minority", "kept").join();
        try (var writes = new AcknowledgedWrites(cluster, "minority", List.of(leader))) {
            writes.awaitMore();

            cluster.kill(cluster.followers());

            await().atMost(NodeCluster.TIMEOUT).until(() -> writes.failed() > 0);
        }

        assertThatThrownBy(() -> survivor.ask("put", "refused", "v").join())
                .isInstanceOf(CompletionException.class)
                .hasMessageContaining("cluster-not-ready");
        assertThatThrownBy(() -> survivor.ask("get", "before-the-minority").join())
                .isInstanceOf(CompletionException.class)
                .hasMessageContaining("cluster-not-ready");
        assertThat(survivor.ask("copy").join())
                .contains("before-the-minority=kept")
                .doesNotContain("refused");
    }

    /** Kills all nodes at once under load, restarts them, and returns the acknowledged writes missing on any node. */
    private static List<String> lostWhenAllAreKilled(ProcessCluster cluster) throws IOException {
        try (var writes = new AcknowledgedWrites(cluster, "all", cluster.ids())) {
            writes.awaitMore();

            cluster.kill(cluster.ids());
            cluster.startAll();

            return cluster.lost(writes.finish());
        }
    }

    /** Kills one node under load, restarts it, and returns the acknowledged writes missing on any node. */
    private List<String> lostWhenKilled(String run, String victim) throws IOException {
        try (var writes = new AcknowledgedWrites(cluster, run, cluster.ids())) {
            writes.awaitMore();

            cluster.kill(List.of(victim));
            writes.awaitMore();

            cluster.start(victim);
            return cluster.lost(writes.finish());
        }
    }
}
