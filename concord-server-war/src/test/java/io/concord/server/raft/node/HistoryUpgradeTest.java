package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.core.command.Command;
import io.concord.core.command.Edit;
import io.concord.core.command.Edited;
import io.concord.core.format.FormatVersions;
import io.concord.core.history.KeptChange;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Reply;
import io.concord.core.state.KeyspaceView;
import io.concord.server.TestWrites;
import io.concord.server.raft.requests.Formats;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history begins at the log entry that raises the cluster to level 2, on every member. */
class HistoryUpgradeTest {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final EntryName LIMIT = new EntryName(Namespace.DEFAULT, new Key("config/limit"));

    private final NodeCluster cluster = new NodeCluster("history-upgrade-test", 3);

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    @Tag("long")
    void a_new_cluster_keeps_history_from_its_first_write() {
        ALL.forEach(cluster::start);

        long first = put("1");

        assertAllKeep(first);
        assertThat(cluster.node("n1").cluster().status().formatLevel()).isEqualTo(FormatVersions.CURRENT.newestLevel());
    }

    /** A member that restarts knows at once that level 2 is committed, while it applies the entries before it. */
    @Test
    void the_history_begins_with_the_end_of_the_upgrade_even_for_a_member_that_replays_its_log() throws IOException {
        startWithReleasedData();
        put("1");
        put("2");
        assertThatThrownBy(this::undo).hasMessageContaining("needs format level 2, but the cluster is at level 1");
        assertThat(ALL).noneMatch(id -> view(id).historyView().isKept());

        finishUpgrade();
        long third = put("3");
        assertAllKeep(third);
        restart(follower());

        assertAllKeep(third);
        assertThat(undo().outcome()).isInstanceOf(Edited.class);
        assertThat(view("n1").get(LIMIT).orElseThrow().value().toByteArray())
                .asString()
                .isEqualTo("2");
    }

    @Test
    @Tag("long")
    void members_have_the_same_history_from_snapshots_of_both_levels() throws IOException {
        startWithReleasedData();
        put("1");
        ALL.forEach(this::snapshot);
        put("2");
        finishUpgrade();
        long third = put("3");
        assertAllKeep(third);

        restart("n1");
        assertAllKeep(third);

        ALL.forEach(this::snapshot);
        long fourth = put("4");
        restart("n2");
        assertAllKeep(fourth, third);

        cluster.stop("n3");
        cluster.wipe("n3");
        cluster.start("n3", Formats.CURRENT);
        assertAllKeep(fourth, third);
    }

    private void startWithReleasedData() throws IOException {
        for (var id : ALL) {
            LevelOneFiles.copyTo(cluster.config(id).dataDir(), id);
            cluster.start(id, Formats.CURRENT);
        }
    }

    /** Checks that all members have exactly these changes, the newest first, and then that their digests are equal. */
    private void assertAllKeep(Long... revisions) {
        for (var id : ALL) {
            assertThat(view(id).historyView().changesUpTo(Long.MAX_VALUE).map(KeptChange::revision))
                    .as("the history of %s", id)
                    .containsExactly(revisions);
        }
        // A tick between two views changes the digest.
        await().atMost(NodeCluster.TIMEOUT)
                .until(() -> ALL.stream()
                                .map(id -> HexFormat.of().formatHex(view(id).digest()))
                                .distinct()
                                .count()
                        == 1);
    }

    private KeyspaceView view(String id) {
        return await().pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(CompletionException.class)
                .atMost(NodeCluster.TIMEOUT)
                .until(() -> NodeCluster.view(cluster.node(id)), view -> true);
    }

    private long put(String value) {
        return append(TestWrites.put(LIMIT.key().text(), value, "limit-" + value))
                .outcome()
                .revision();
    }

    private Reply undo() {
        var origin = TestWrites.put("any", "", "undo").origin();
        return append(new Command.Write(origin, Command.Write.NO_DEADLINE, new Edit.UndoNewest(LIMIT, Long.MAX_VALUE)));
    }

    private Reply append(Command command) {
        return cluster.leader()
                .log()
                .append(command, NodeCluster.deadline())
                .toCompletableFuture()
                .join();
    }

    private void finishUpgrade() {
        await().atMost(NodeCluster.TIMEOUT)
                .until(() -> cluster.leader().cluster().status().reachableVoters() == ALL.size());
        cluster.leader()
                .control()
                .finishUpgrade(NodeCluster.deadline())
                .toCompletableFuture()
                .join();
    }

    private void snapshot(String id) {
        view(id);
        cluster.node(id)
                .control()
                .snapshot(NodeCluster.deadline())
                .toCompletableFuture()
                .join();
    }

    private String follower() {
        return cluster.leader() == cluster.node("n1") ? "n2" : "n1";
    }

    private void restart(String id) {
        cluster.stop(id);
        cluster.start(id, Formats.CURRENT);
    }
}
