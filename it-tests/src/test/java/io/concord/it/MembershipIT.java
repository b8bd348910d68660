package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.Concord;
import io.concord.cli.console.Terminal;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.cli.dev.layout.NodeLayout;
import io.concord.it.cache.CacheWorker.Work;
import io.concord.it.cache.WorkerProcess;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests of membership changes with {@code bin/concord}, while clients write all the time. */
@Tag("long")
class MembershipIT {
    private static final List<String> FOUNDERS = List.of("n1", "n2", "n3");
    private static final String NEWCOMER = "n4";
    private static final List<String> EVERYBODY = List.of("n1", "n2", "n3", NEWCOMER);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String COUNTERS = "membership-counters";
    private static final String RUN = "membership";
    private static final int ATTEMPTS_MAX = 5;

    /** The error for the second of two concurrent changes. */
    private static final String UNDER_WAY =
            "concord: another change of the membership is under way; try again (conflict, 409)\n";

    private static final LocalCluster cluster = cluster();

    private final Pauses pauses = new Pauses(cluster);
    private final Shell shell = Shell.of(cluster, TokenGroup.ADMIN, cluster.endpoints());

    /** Returns a cluster whose founding members are not configured with the fourth node. */
    private static LocalCluster cluster() {
        var nodes = new FreePorts().nodes(EVERYBODY.size());
        var layout = new ClusterLayout("membership", nodes, Clusters.emptied("membership"), Clusters.libertyHome());
        var founders =
                nodes.stream().limit(FOUNDERS.size()).map(NodeLayout::member).collect(Collectors.joining(","));
        return new LocalCluster(
                layout,
                Clusters.OPTIONS
                        .withEnvironment("CONCORD_CLUSTER_MEMBERS", founders)
                        .withEnvironment("CONCORD_CLUSTER_AUTO_REPLACE", "false")
                        .withNodeEnvironment(NEWCOMER, "CONCORD_CLUSTER_MEMBERS", layout.members())
                        .withNodeEnvironment(NEWCOMER, "CONCORD_CLUSTER_BOOTSTRAP", "false"));
    }

    @BeforeAll
    static void start() {
        FOUNDERS.forEach(cluster::start);
        cluster.awaitReady(Clusters.START_TIMEOUT);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void membership_changes_and_a_lost_disk_under_load_neither_lose_nor_repeat_a_write() throws Exception {
        try (var workers = new CacheWorkers();
                var writes = AckedWrites.start(cluster, RUN, List.of("n1"))) {
            workers.add(counting());
            workers.awaitReady();

            grow();
            workers.awaitMore();
            moveTheLeader();
            workers.awaitMore();
            shrink();
            workers.awaitMore();
            replaceADisk();
            workers.awaitMore();
            tryTwoChangesAtOnce();
            workers.awaitMore();
            var acknowledged = writes.finish();
            var lines = workers.finish();

            assertThat(CacheWorkers.failures(lines)).as("failed calls").isEmpty();
            assertThat(CacheWorkers.counters(uri(), token(TokenGroup.WRITER), COUNTERS))
                    .isEqualTo(CacheWorkers.counted(lines));
            assertThat(acknowledged).hasSizeGreaterThan(1_000);
            for (var id : EVERYBODY) {
                WrittenOnce.require(cluster, id, RUN, acknowledged);
            }
            assertThat(digests()).hasSize(1);
        }
    }

    private void grow() throws IOException {
        cluster.start(NEWCOMER);

        var added = shell.concord("member", "add", NEWCOMER, "--wait", "2m");

        assertThat(added.exitCode()).as(added.err()).isZero();
        assertThat(added.err())
                .startsWith("member 'n4' has not joined: start it with the cluster's settings and certificates");
        assertThat(added.out()).isEqualTo("member 'n4' is a voter\n");
        awaitVoters(EVERYBODY);
    }

    private void moveTheLeader() throws IOException {
        var before = Clusters.leader(cluster, EVERYBODY, TIMEOUT);

        var moved = shell.concord("leader", "move", "--output", "json");

        assertThat(moved.exitCode()).as(moved.err()).isZero();
        var successor = Client.json(moved.out()).getString("successor");
        assertThat(successor).isNotEqualTo(before);
        await().atMost(TIMEOUT)
                .until(() -> Clusters.leader(cluster, EVERYBODY, TIMEOUT).equals(successor));
    }

    private void shrink() throws IOException {
        var removed = shell.concord("member", "remove", NEWCOMER);

        assertThat(removed.exitCode()).as(removed.err()).isZero();
        awaitVoters(FOUNDERS);
        await().atMost(TIMEOUT).until(() -> FOUNDERS.contains(Clusters.leader(cluster, EVERYBODY, TIMEOUT)));
    }

    /** Replaces the disk of a member. While that member is down, the removal of another one is refused. */
    private void replaceADisk() throws IOException {
        var leader = Clusters.leader(cluster, FOUNDERS, TIMEOUT);
        var lost = leader.equals("n3") ? "n2" : "n3";
        var other = FOUNDERS.stream()
                .filter(id -> !id.equals(leader) && !id.equals(lost))
                .findFirst()
                .orElseThrow();
        cluster.stop(lost);

        var refused = shell.concord("member", "remove", other);
        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.err())
                .isEqualTo("concord: without member '" + other
                        + "' only 1 of 2 voters would be reachable, but 2 are needed (conflict, 409)\n");
        assertThat(shell.concord("status").exitCode()).isEqualTo(3);

        Clusters.delete(cluster.files(lost).data());
        cluster.start(lost);
        requireWarnings(lost);
        var replaced = shell.concord("member", "replace", lost, "--wait", "2m");
        assertThat(replaced.exitCode()).as(replaced.err()).isZero();
        awaitVoters(FOUNDERS);
        // The fourth node is ready, too, because the cluster does not count on its vote.
        cluster.awaitReady(TIMEOUT);
        assertThat(shell.concord("status").exitCode()).isZero();
    }

    private void requireWarnings(String lost) {
        await().atMost(Clusters.START_TIMEOUT)
                .untilAsserted(() -> assertThat(cluster.health(lost).toString()).contains("waits for its vote"));
        assertThat(shell.concord("status").exitCode()).isEqualTo(3);
        assertThat(shell.concord("doctor").out()).containsPattern("(?i)problem +vote +" + lost);
    }

    /**
     * Attempts two changes at once until one of them is refused. Both followers are paused meanwhile, so that neither change can
     * commit. They must resume before the leader steps down.
     */
    private void tryTwoChangesAtOnce() throws IOException {
        var refusals = List.<String>of();
        for (var attempt = 0; attempt < ATTEMPTS_MAX && !refusals.equals(List.of(UNDER_WAY)); attempt++) {
            var leader = Clusters.leader(cluster, FOUNDERS, TIMEOUT);
            var follower = leader.equals("n3") ? "n2" : "n3";
            var ended = changeTwiceWhileNothingIsDecided(leader, follower);
            if (ended.stream().anyMatch(change -> change.exitCode() == 0)) {
                refusals = ended.stream()
                        .filter(change -> change.exitCode() == 4)
                        .map(Shell.Ended::err)
                        .toList();
            }
            Clusters.leader(cluster, FOUNDERS, TIMEOUT);
            undo(follower);
        }

        assertThat(refusals).as("of the second of two changes").containsExactly(UNDER_WAY);
    }

    /** Promotes the fourth node and removes a founding member at the same time; returns how both commands ended. */
    private List<Shell.Ended> changeTwiceWhileNothingIsDecided(String leader, String follower) {
        // The first command in this JVM is slow, because it loads its classes.
        concordHere(leader, "members");
        try {
            FOUNDERS.stream().filter(id -> !id.equals(leader)).forEach(pauses::pause);
            var changes = Stream.of(List.of("promote", NEWCOMER), List.of("remove", follower))
                    .map(change -> CompletableFuture.supplyAsync(
                            () -> concordHere(leader, "member", change.get(0), change.get(1))))
                    .toList();
            CompletableFuture.anyOf(changes.toArray(CompletableFuture[]::new)).join();
            pauses.resumeAll();
            return changes.stream().map(CompletableFuture::join).toList();
        } finally {
            pauses.resumeAll();
        }
    }

    private void undo(String follower) throws IOException {
        awaitDecision();
        var voters = voters();
        if (!voters.contains(follower)) {
            var added = shell.concord("member", "add", follower, "--wait", "2m");
            assertThat(added.exitCode()).as(added.err()).isZero();
        }
        if (voters.contains(NEWCOMER)) {
            shrink();
        }
        awaitVoters(FOUNDERS);
    }

    /**
     * Waits until the changes are committed or lost, which can be later than the end of their commands. They are before a new write
     * in the log, and a node applies that write before it returns its value.
     */
    private void awaitDecision() {
        for (var command : List.of(List.of("put", "decision", "known"), List.of("get", "decision"))) {
            var ended = shell.concord(command.toArray(String[]::new));
            assertThat(ended.exitCode()).as(ended.err()).isZero();
        }
    }

    /** Runs a command in this JVM. A new JVM would take longer to start than a leader waits for its followers. */
    private static Shell.Ended concordHere(String node, String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var line = new ArrayList<>(List.of(arguments));
        line.addAll(List.of("--endpoint", cluster.endpoint(node).toString(), "--token", token(TokenGroup.ADMIN)));
        var terminal = Terminal.plain(out, err);
        var code = Concord.run(terminal, line.toArray(String[]::new));
        return new Shell.Ended(code, out.toString(), err.toString());
    }

    private void awaitVoters(List<String> ids) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(voters()).isEqualTo(ids));
    }

    private List<String> voters() throws IOException {
        var status = shell.concord("status", "--output", "json");
        return Client.json(status.out()).getJsonArray("members").getValuesAs(JsonObject.class).stream()
                .filter(member -> member.getBoolean("voter"))
                .map(member -> member.getString("id"))
                .toList();
    }

    /** Returns the digests of the contents of all members, from a backup of each. */
    private static Set<String> digests() throws IOException {
        var digests = new HashSet<String>();
        for (var id : EVERYBODY) {
            var directory = Path.of("target", "backups", "membership-" + id).toAbsolutePath();
            var made = Shell.of(cluster, TokenGroup.ADMIN, List.of(cluster.endpoint(id)))
                    .concord("backup", "create", "--dir", directory.toString(), "--output", "json");
            assertThat(made.exitCode()).as(made.err()).isZero();
            digests.add(Client.json(made.out()).getString("digest"));
        }
        return digests;
    }

    private static WorkerProcess counting() {
        return WorkerProcess.start(
                "counting",
                uri().toString(),
                COUNTERS,
                Work.COUNT,
                Map.of("CONCORD_TOKEN", token(TokenGroup.WRITER), "CONCORD_CLIENT_TIMEOUT_MILLIS", "30000"));
    }

    private static URI uri() {
        return CacheWorkers.uri(cluster.endpoints().stream().map(URI::getPort).toList());
    }

    private static String token(TokenGroup group) {
        return cluster.tokens().mint("membership", group, Duration.ofHours(1));
    }
}
