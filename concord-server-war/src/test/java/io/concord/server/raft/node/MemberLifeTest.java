package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.concord.core.format.FormatVersions;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.raft.storage.FakeDisk;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.TestNodes;
import io.concord.server.service.RequestFailure;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Members join, lose their disks, get votes and leave: three real nodes. Each test leaves three voters. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MemberLifeTest {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final int BIG = 200_000;

    private final NodeCluster cluster = new NodeCluster("member-life-test", ALL.size());

    @BeforeAll
    void start() {
        ALL.forEach(cluster::start);
        cluster.leader();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** Otherwise it would need twice the leader's heap. Closing the node stops its thread, as the loading of a snapshot does. */
    @Test
    void a_follower_keeps_no_entry_of_the_state_that_it_drops_for_a_snapshot() {
        var id = followerId();
        var follower = cluster.node(id);
        NodeCluster.put(cluster.leader(), "dropped", "v");
        var entry = new WeakReference<>(NodeCluster.view(follower)
                .get(Namespace.DEFAULT, new Key("dropped"))
                .orElseThrow());
        cluster.stop(id);
        cluster.start(id);

        follower.keyspace().unload();

        await().atMost(NodeCluster.TIMEOUT).until(() -> {
            System.gc();
            return entry.get() == null;
        });
        Reference.reachabilityFence(follower);
    }

    /** The node is configured to found a cluster, as at its first start. */
    @Test
    void a_node_with_a_new_disk_has_no_vote_until_it_is_promoted() throws IOException {
        NodeCluster.put(cluster.leader(), "before", "v");
        var victim = followerId();
        cluster.stop(victim);
        cluster.wipe(victim);

        var back = cluster.start(victim);
        // Reads fail until the node has connected to the others.
        await().ignoreExceptionsInstanceOf(CompletionException.class)
                .atMost(NodeCluster.TIMEOUT)
                .until(() -> NodeCluster.view(back)
                        .get(Namespace.DEFAULT, new Key("before"))
                        .isPresent());
        assertThat(NodeCluster.role(back)).isEqualTo("learner");
        await().atMost(NodeCluster.TIMEOUT).until(() -> !isVoter(cluster.leader(), victim));
        assertThat(back.cluster().status().awaitsVote()).isTrue();

        promote(victim);

        assertThat(back.cluster().status().awaitsVote()).isFalse();
    }

    @Test
    @Tag("long")
    void a_follower_from_an_old_copy_of_its_disk_catches_up_and_votes_again(@TempDir Path copy) throws IOException {
        // A new leader would hide the fault, so a busy machine must not cause an election.
        UnaryOperator<NodeConfig> patient = config -> TestNodes.withElectionTimeout(config, Duration.ofSeconds(5));
        try (var pool = new NodeCluster("old-copy-test", 3)) {
            ALL.forEach(id -> pool.start(id, patient));
            var leader = pool.leader();
            var before = leader.cluster().status();
            var victim = followerId(pool);
            var data = pool.config(victim).dataDir().resolve("raft");
            writeAndAwait(pool, victim, "copied");
            pool.stop(victim);
            copyFiles(data, copy);
            pool.start(victim, patient);
            writeAndAwait(pool, victim, "lost");
            pool.stop(victim);
            pool.wipe(victim);
            copyFiles(copy, data);

            var back = pool.start(victim, patient);

            await().atMost(NodeCluster.TIMEOUT)
                    .until(() -> back.cluster().status().awaitsVote());
            await().atMost(NodeCluster.TIMEOUT).until(() -> !isVoter(leader, victim));
            await().atMost(NodeCluster.TIMEOUT).until(() -> isVoter(leader, victim));
            ALL.stream()
                    .filter(id -> !id.equals(victim) && !id.equals(before.node()))
                    .forEach(pool::stop);
            writeAndAwait(pool, victim, "with-two-members");
            assertThat(NodeCluster.view(back).get(Namespace.DEFAULT, new Key("lost")))
                    .isPresent();
            assertThat(leader.cluster().status().term()).isEqualTo(before.term());
        }
    }

    private static void writeAndAwait(NodeCluster pool, String reader, String key) {
        NodeCluster.put(pool.leader(), key, "v");
        await().ignoreExceptionsInstanceOf(CompletionException.class)
                .atMost(NodeCluster.TIMEOUT)
                .until(() -> NodeCluster.view(pool.node(reader))
                        .get(Namespace.DEFAULT, new Key(key))
                        .isPresent());
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (var files = Files.list(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    /** The nodes are still configured to found a cluster. */
    @Test
    @Tag("long")
    void all_founders_get_new_disks_in_turn_without_a_command() throws IOException {
        try (var pool = new NodeCluster("new-disks-test", 3)) {
            ALL.forEach(id -> pool.start(id, TestNodes::replacingAutomatically));
            for (var id : ALL) {
                NodeCluster.put(pool.leader(), id, "v");
                pool.stop(id);
                pool.wipe(id);

                var back = pool.start(id, TestNodes::replacingAutomatically).cluster();
                await().atMost(NodeCluster.TIMEOUT).until(back::status, now -> now.confirmed() && !now.awaitsVote());
            }

            var view = NodeCluster.view(pool.leader());
            for (var id : ALL) {
                assertThat(view.get(Namespace.DEFAULT, new Key(id))).isPresent();
            }
        }
    }

    @Test
    @Tag("wide")
    void a_new_node_gets_a_snapshot_larger_than_any_message() throws IOException {
        try (var others = new NodeCluster("large-snapshot-test", 3)) {
            ALL.forEach(id -> others.start(id, config -> TestNodes.snapshotting(config, 1 << 20)));
            for (var i = 0; i < 10; i++) {
                putLarge(others, i);
            }
            var victim = followerId(others);
            others.stop(victim);
            others.wipe(victim);
            assertThat(others.leader()
                            .control()
                            .snapshot(NodeCluster.deadline())
                            .toCompletableFuture()
                            .join())
                    .isPositive();
            for (var i = 10; i < 20; i++) {
                putLarge(others, i);
            }

            var back = others.start(victim, config -> TestNodes.joining(config, 1 << 20));

            await().ignoreExceptionsInstanceOf(CompletionException.class)
                    .atMost(NodeCluster.TIMEOUT)
                    .until(() -> NodeCluster.view(back).entryCount() == 20);
            // A tick between the two views may change the digest. Computing one takes long enough for that.
            await().atMost(NodeCluster.TIMEOUT).untilAsserted(() -> {
                var copy = NodeCluster.view(back);
                var original = NodeCluster.view(others.leader());
                assertThat(copy.digest()).isEqualTo(original.digest());
            });
            others.stop(victim);
            var again = others.start(victim, config -> TestNodes.joining(config, 1 << 20));
            assertThat(NodeCluster.view(again).entryCount()).isEqualTo(20);
        }
    }

    /** Retries, because a member on a busy machine can be unreachable for a moment. */
    private static void putLarge(NodeCluster cluster, int number) {
        await().ignoreExceptionsInstanceOf(CompletionException.class)
                .atMost(NodeCluster.TIMEOUT)
                .until(() -> NodeCluster.put(cluster.leader(), "big-" + number, new byte[BIG])
                                .outcome()
                                .revision()
                        > 0);
    }

    @Test
    void a_removed_member_loses_its_vote_and_the_others_continue() {
        var leader = cluster.leader();
        var victim = followerId();

        leader.control()
                .remove(victim, NodeCluster.deadline())
                .toCompletableFuture()
                .join();

        await().atMost(NodeCluster.TIMEOUT)
                .until(() -> NodeCluster.role(cluster.node(victim)).equals("learner"));
        NodeCluster.put(leader, "after", "v");
        assertThat(leader.cluster().status().majority()).isEqualTo(2);
        assertThat(cluster.node(victim).cluster().status().awaitsVote()).isFalse();
        promote(victim);
    }

    @Test
    void an_impossible_membership_change_is_refused_with_the_reason() {
        var control = cluster.leader().control();

        assertThat(refusal(() -> control.promote("n9", NodeCluster.deadline())
                        .toCompletableFuture()
                        .join()))
                .contains("'n9' is not connected");
        assertThat(refusal(() -> control.remove("n9", NodeCluster.deadline())
                        .toCompletableFuture()
                        .join()))
                .contains("'n9' is no voter");
        assertThat(refusal(() -> control.remove("n9\r\nforged", NodeCluster.deadline())
                        .toCompletableFuture()
                        .join()))
                .contains("'n9\\u{d}\\u{a}forged' is no voter");
        assertThat(refusal(() -> cluster.node(followerId())
                        .control()
                        .promote("n1", NodeCluster.deadline())
                        .toCompletableFuture()
                        .join()))
                .contains("this node is not the leader; ask '"
                        + cluster.leader().cluster().status().node() + "', the leader");
    }

    @Test
    void another_member_leads_after_leadership_was_handed_over() {
        var before = cluster.leader();

        var successor = before.control().handOver().toCompletableFuture().join().orElseThrow();

        await().atMost(NodeCluster.TIMEOUT)
                .until(() -> cluster.leader().cluster().status().node().equals(successor));
        NodeCluster.put(before, "k", "v");
    }

    @Test
    void a_second_node_on_the_same_directory_is_refused() {
        assertThatThrownBy(() -> DataDirectory.open(cluster.config("n1"), FormatVersions.CURRENT, nanos -> {}))
                .isInstanceOf(NodeStartException.class)
                .hasFieldOrPropertyWithValue("isTemporary", true)
                .hasMessageContaining("another process uses the directory")
                .hasMessageContaining("member-life-test");
    }

    @Test
    void a_log_of_an_old_release_is_refused_and_not_treated_as_an_empty_disk() throws IOException {
        var config = TestNodes.config("n1", cluster.ports(), "earlier-log-test");
        Files.createDirectories(config.dataDir().resolve("raft").resolve("n1.log"));

        assertThatThrownBy(() -> new RaftNode(config, Clock.systemUTC(), "test", RaftNode.Times.IGNORED))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContaining("n1.log")
                .hasMessageContaining("is a log of an old Concord release, which this release cannot read");
    }

    @Test
    void a_directory_of_another_node_is_refused() throws IOException {
        var disk = new FakeDisk();
        DataDirectory.open(cluster.config("n1"), disk, FormatVersions.CURRENT, nanos -> {})
                .close();

        assertThatThrownBy(() -> DataDirectory.open(cluster.config("n2"), disk, FormatVersions.CURRENT, nanos -> {}))
                .isInstanceOf(NodeStartException.class)
                .hasFieldOrPropertyWithValue("isTemporary", false)
                .hasMessageContaining("belongs to node 'n1'");
    }

    /** Promotes a learner, and waits until the learner and the leader know of the vote. */
    private void promote(String id) {
        cluster.leader()
                .control()
                .promote(id, NodeCluster.deadline())
                .toCompletableFuture()
                .join();

        await().atMost(NodeCluster.TIMEOUT)
                .until(() -> NodeCluster.role(cluster.node(id)).equals("follower"));
        await().atMost(NodeCluster.TIMEOUT).until(() -> isVoter(cluster.leader(), id));
    }

    private String followerId() {
        return followerId(cluster);
    }

    private static String followerId(NodeCluster cluster) {
        var leader = cluster.leader().cluster().status().node();
        return ALL.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    }

    private static boolean isVoter(RaftNode node, String id) {
        return node.cluster().status().members().stream()
                .anyMatch(member -> member.id().equals(id) && member.voter());
    }

    private static String refusal(org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        var failure = catchThrowable(call);
        var cause = Objects.requireNonNullElse(failure.getCause(), failure);
        assertThat(cause).isInstanceOf(RequestFailure.class);
        return String.valueOf(cause.getMessage());
    }
}
