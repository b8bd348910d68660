package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LaunchOptions;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.cli.dev.layout.NodeLayout;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Causes the faults of "Healthy or not" on real servers. The commands, readiness, the console's data and the alert's metric must agree. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HealthIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** A member with a new disk then stays without its vote until the test gives it back. */
    private static final LaunchOptions OPTIONS = Clusters.OPTIONS
            .withEnvironment("CONCORD_CLUSTER_AUTO_REPLACE", "false")
            .withEnvironment("CONCORD_RAFT_ELECTION_TIMEOUT_MILLIS", "3000")
            .withEnvironment("CONCORD_RAFT_FAILURE_TIMEOUT_MILLIS", "6000");

    private final LocalCluster cluster = Clusters.of(ALL.size(), "health", OPTIONS);
    private final Pauses pauses = new Pauses(cluster);
    private String leader;
    private String victim;
    private String other;

    @BeforeAll
    void start() {
        cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
    }

    @BeforeEach
    void chooseVictim() {
        leader = Clusters.leader(cluster, ALL, TIMEOUT);
        var followers = ALL.stream().filter(id -> !id.equals(leader)).toList();
        victim = followers.get(0);
        other = followers.get(1);
    }

    @AfterEach
    void repair() {
        pauses.resumeAll();
        ALL.stream().filter(id -> !cluster.isRunning(id)).forEach(cluster::start);
        // Until the new process has joined, the command can take the stopped one for a voter, and do nothing.
        eventually(() -> assertThat(client(victim).status()).containsKey("leader"));
        eventually(() -> assertThat(
                        run(cluster.endpoints(), "member", "replace", victim).exitCode())
                .isZero());
        eventually(() -> {
            assertThat(run(cluster.endpoints(), "status").exitCode()).isZero();
            assertThat(run(cluster.endpoints(), "upgrade", "check").exitCode()).isZero();
            // The machine of the test can cause advice on its disk or its speed.
            assertThat(run(cluster.endpoints(), "doctor").out())
                    .doesNotContainPattern(
                            "(warning|problem) +(cluster|process|leader|quorum|vote|lag|progress|state) ");
            for (var id : ALL) {
                assertThat(cluster.health(id).isReady()).isTrue();
                assertThat(client(id).status()).doesNotContainKey("faults");
            }
            assertThat(metric(cluster, leader, "concord_health_faults")).isZero();
        });
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void a_paused_voter_degrades_the_cluster_and_a_lost_majority_makes_it_unready() {
        pauses.pause(victim);
        requireFault("quorum", "'" + victim + "' cannot be reached", leader, other);

        cluster.kill(other);
        requireFault("leader", "waiting for other members");
    }

    @Test
    void a_node_that_cannot_write_exits_for_a_restart() throws IOException {
        var exit = cluster.exit(victim);

        assertThat(new Shell(Map.of())
                        .start("prlimit --fsize=1 --pid " + cluster.pid(victim))
                        .await()
                        .exitCode())
                .isZero();
        write();

        assertThat(exit).succeedsWithin(TIMEOUT).isEqualTo(75);
        requireFault("quorum", "cannot be reached", leader, other);
    }

    @Test
    void a_node_whose_storage_vanishes_exits_and_returns_without_a_vote() throws IOException {
        var exit = cluster.exit(victim);

        Clusters.delete(cluster.files(victim).data());

        assertThat(exit).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(75);
        cluster.start(victim);
        requireFault("vote", "waits for its vote", leader, other);
    }

    @Test
    void a_follower_from_an_old_snapshot_catches_up() throws IOException {
        var data = cluster.files(victim).data();
        var snapshot = data.resolveSibling("snapshot");
        pauses.pause(victim);
        copy(data, snapshot);
        pauses.resume(victim);
        // This write needs the victim's acknowledgement.
        pauses.pause(other);
        write();
        pauses.resume(other);

        cluster.kill(victim);
        Clusters.delete(data);
        Files.move(snapshot, data);
        cluster.start(victim);

        cluster.awaitReady(victim, Clusters.START_TIMEOUT);
        pauses.pause(other);
        write();
    }

    @Test
    void an_old_machine_beside_its_replacement_is_named() throws IOException {
        var node = new NodeLayout(victim, new FreePorts().http(), new FreePorts().cluster());
        var nodes = List.of(cluster.layout().node(leader), cluster.layout().node(other), node);
        var directory = Clusters.emptied("health-replacement");
        copy(
                cluster.layout().directory().resolve("keys"),
                Files.createDirectories(directory).resolve("keys"));
        pauses.pause(victim);
        try (var machine = new LocalCluster(
                new ClusterLayout(cluster.layout().name(), nodes, directory, Clusters.libertyHome()),
                OPTIONS.withEnvironment("CONCORD_CLUSTER_BOOTSTRAP", "false"))) {
            machine.start(victim);
            eventually(() -> assertThat(machine.health(victim).reason()).contains("waits for its vote"));
            eventually(() -> assertThat(run(machine.endpoints(), "member", "replace", victim)
                            .exitCode())
                    .isZero());

            pauses.resume(victim);

            eventually(() -> requireCommandsFail(
                    machine.endpoints(),
                    "process",
                    "127.0.0.1:" + cluster.layout().node(victim).clusterPort()));
            requireFault("process", "a second process", leader, other);
            assertThat(run(cluster.endpoints(), "doctor").out())
                    .contains("a second process")
                    .doesNotContain("member replace");
        } finally {
            cluster.kill(victim);
            Clusters.delete(cluster.files(victim).data());
        }
    }

    @Test
    void a_second_cluster_among_the_endpoints_fails_the_commands() throws IOException {
        try (var second = Clusters.of(1, "health-second")) {
            second.startAllAndAwaitReady(Clusters.START_TIMEOUT);

            requireCommandsFail(
                    List.of(second.endpoint("n1"), cluster.endpoint("n2"), cluster.endpoint("n3")),
                    "cluster",
                    "different clusters");
            assertThat(metric(second, "n1", "concord_cluster_hash"))
                    .isNotEqualTo(metric(cluster, "n2", "concord_cluster_hash"));
        }
    }

    /** Gives the commands only the leader's endpoint, because a silent one would be a reason of its own. */
    private void requireFault(String check, String text, String... ready) {
        eventually(() -> {
            assertThat(String.valueOf(client(leader).status().get("faults"))).contains(text);
            requireCommandsFail(List.of(cluster.endpoint(leader)), check, text);
            assertThat(Client.json(Client.text(client(leader).send("GET", "/v1/cluster/checkup", null)))
                            .getJsonArray("findings"))
                    .map(JsonValue::asJsonObject)
                    .anyMatch(found -> found.getString("check").equals(check)
                            && !found.getString("result").equals("ok"));
            assertThat(metric(cluster, leader, "concord_health_faults")).isPositive();
            assertThat(ALL).filteredOn(id -> cluster.health(id).isReady()).containsExactlyInAnyOrder(ready);
        });
    }

    private void requireCommandsFail(List<URI> endpoints, String check, String text) {
        var status = run(endpoints, "status");
        var upgrade = run(endpoints, "upgrade", "check");
        var doctor = run(endpoints, "doctor");
        assertThat(status.err()).contains(text);
        assertThat(upgrade.out()).contains(text);
        assertThat(doctor.out()).containsPattern("(warning|problem) +" + check + " ");
        assertThat(List.of(status, upgrade, doctor)).map(Shell.Ended::exitCode).containsOnly(3);
    }

    private void write() {
        eventually(() -> assertThat(run(List.of(cluster.endpoint(leader)), "put", "greeting", "hello")
                        .exitCode())
                .isZero());
    }

    private Shell.Ended run(List<URI> endpoints, String... arguments) {
        return Shell.of(cluster, TokenGroup.ADMIN, endpoints).concord(arguments);
    }

    private Client client(String id) {
        return SharedCluster.client(cluster, id, TokenGroup.ADMIN);
    }

    private static double metric(LocalCluster of, String id, String name) throws IOException {
        var lines = Client.text(SharedCluster.client(of, id, TokenGroup.ADMIN).send("GET", "/metrics", null))
                .lines();
        return Double.parseDouble(lines.filter(line -> line.startsWith(name))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".* ", ""));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions()
                .untilAsserted(assertion);
    }
}
