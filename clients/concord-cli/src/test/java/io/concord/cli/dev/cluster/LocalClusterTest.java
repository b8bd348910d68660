package io.concord.cli.dev.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.SigningKey;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("wide")
class LocalClusterTest {
    private static final Duration READY = Duration.ofSeconds(60);

    /** Shared by all tests, because creating an RSA key takes long. */
    private static final SigningKey SIGNING_KEY = SigningKey.generate();

    @TempDir
    Path directory;

    private ClusterLayout layout;

    @BeforeEach
    void install() throws IOException {
        Path liberty = FakeLiberty.install(directory.resolve("wlp"));
        layout = new ClusterLayout("test", new FreePorts().nodes(2), directory.resolve("data"), liberty);
        SIGNING_KEY.save(layout.directory().resolve("keys"));
    }

    @Test
    void a_killed_node_can_be_started_again_and_closing_stops_all_nodes() {
        try (var cluster = new LocalCluster(layout)) {
            cluster.startAllAndAwaitReady(READY);
            long killed = cluster.pid("n1");
            var exit = cluster.exit("n1");

            cluster.kill("n1");

            assertThat(exit.join()).isEqualTo(137);
            assertThat(cluster.isRunning("n1")).isFalse();
            assertThat(cluster.health("n2").isReady()).isTrue();
            cluster.start("n1");
            cluster.awaitReady("n1", READY);
            assertThat(cluster.pid("n1")).isNotEqualTo(killed);
            cluster.stop("n2");
            assertThat(cluster.isRunning("n2")).isFalse();
            assertThat(layout.files().node("n2").process()).doesNotExist();
        }
        assertThat(running(layout)).isEmpty();
    }

    @Test
    void a_node_is_a_founder_only_at_its_first_start() throws IOException {
        try (var cluster = new LocalCluster(layout)) {
            cluster.startAllAndAwaitReady(READY);
            assertThat(environment("n1")).contains("CONCORD_CLUSTER_BOOTSTRAP=true");
            assertThat(environment("n2")).contains("CONCORD_CLUSTER_BOOTSTRAP=true");

            cluster.kill("n1");
            Files.delete(cluster.files("n1").data().resolve("log"));
            cluster.start("n1");
            cluster.awaitReady("n1", READY);

            assertThat(environment("n1")).contains("CONCORD_CLUSTER_BOOTSTRAP=false");
        }
        try (var cluster = new LocalCluster(layout)) {
            cluster.startAllAndAwaitReady(READY);

            assertThat(environment("n2")).contains("CONCORD_CLUSTER_BOOTSTRAP=false");
        }
    }

    @Test
    void each_node_gets_a_certificate_of_its_own() throws IOException {
        try (var cluster = new LocalCluster(layout)) {
            cluster.startAllAndAwaitReady(READY);
        }

        for (var id : List.of("n1", "n2")) {
            var keystore = layout.directory().resolve("keys").resolve(id + ".p12");
            assertThat(environment(id)).contains("CONCORD_CLUSTER_TLS_KEYSTORE=" + keystore);
            assertThat(keystore).exists();
        }
    }

    @Test
    void progress_is_reported_until_every_node_is_ready() {
        List<NodeProgress> last = new ArrayList<>();
        try (var cluster = new LocalCluster(layout)) {
            cluster.startAll();
            cluster.awaitReady(READY, progress -> {
                last.clear();
                last.addAll(progress);
            });
        }

        assertThat(last).extracting(progress -> progress.node().id()).containsExactly("n1", "n2");
        assertThat(last).allMatch(progress -> progress.health().isReady());
    }

    @Test
    void a_node_that_ends_during_its_start_is_reported_and_no_process_is_left() {
        var options = LaunchOptions.NONE.withNodeEnvironment("n2", "FAKE_EXIT", "22");
        var cluster = new LocalCluster(layout, options);

        assertThatThrownBy(() -> cluster.startAllAndAwaitReady(READY))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("node n2 ended during its start with exit code 22")
                .hasMessageContaining("CWWKZ0002E: concord.log.sync is 'maybe'")
                .hasMessageContaining(layout.files().node("n2").consoleLog().toString())
                .message()
                .doesNotContain("has been launched");
        assertThat(running(layout)).isEmpty();
        cluster.close();
    }

    @Test
    void a_start_that_fails_half_way_leaves_no_process() throws IOException {
        Files.createDirectories(layout.directory().resolve("nodes"));
        Files.writeString(layout.directory().resolve("nodes/n2"), "a file where the directory should be");

        try (var cluster = new LocalCluster(layout)) {
            assertThatThrownBy(cluster::startAll).isInstanceOf(CommandFailure.class);

            assertThat(cluster.isRunning("n1")).isFalse();
        }
        assertThat(layout.files().node("n1").consoleLog()).exists();
        assertThat(running(layout)).isEmpty();
    }

    @Test
    void a_start_that_times_out_reports_the_last_state_of_each_node() {
        var options = LaunchOptions.NONE.withNodeEnvironment(
                "n2",
                "FAKE_HEALTH",
                "{\"checks\":[{\"name\":\"raft\",\"status\":\"DOWN\",\"data\":{\"reason\":\"no leader\"}}]}");
        try (var cluster = new LocalCluster(layout, options)) {
            cluster.startAll();
            cluster.awaitReady("n1", READY);
            await().atMost(READY).until(() -> cluster.health("n2").phase() == NodeHealth.Phase.WAITING);

            assertThatThrownBy(() -> cluster.awaitReady(Duration.ofMillis(1)))
                    .hasMessageContaining("n1 last reported: ready")
                    .hasMessageContaining("n2 last reported: waiting for the cluster: raft (no leader)")
                    .hasMessageContaining("--start-timeout");
        }
    }

    @Test
    void a_node_that_ignores_sigterm_is_killed_with_a_notice() {
        List<String> notices = new ArrayList<>();
        var options = LaunchOptions.NONE.withNodeEnvironment("n1", "FAKE_DEAF", "yes");
        try (var cluster = new LocalCluster(layout, options, Duration.ofSeconds(1), notices::add)) {
            cluster.startAllAndAwaitReady(READY);
        }

        assertThat(notices).singleElement().asString().startsWith("n1 (pid ").contains("within 1 s of SIGTERM");
        assertThat(running(layout)).isEmpty();
    }

    @Test
    void released_nodes_can_be_found_and_stopped_later() {
        var cluster = new LocalCluster(layout);
        cluster.startAllAndAwaitReady(READY);
        cluster.release();
        var recorded = new RecordedCluster(layout);

        try {
            assertThat(recorded.status()).allMatch(node -> node.health().isReady());
            assertThatThrownBy(recorded::requireNotRunning)
                    .hasMessageContaining("already running")
                    .hasMessageContaining("concord dev stop");
        } finally {
            assertThat(recorded.stop(notice -> {})).containsExactly("n1", "n2");
        }
        assertThat(running(layout)).isEmpty();
        recorded.requireNotRunning();
    }

    @Test
    void signals_of_a_terminal_do_not_stop_a_node() throws Exception {
        try (var cluster = new LocalCluster(layout)) {
            cluster.startAllAndAwaitReady(READY);
            String pid = Long.toString(cluster.pid("n1"));

            for (String signal : List.of("-INT", "-HUP")) {
                new ProcessBuilder("kill", signal, pid).start().waitFor(10, TimeUnit.SECONDS);
            }

            assertThat(cluster.health("n1").isReady()).isTrue();
            assertThat(cluster.isRunning("n1")).isTrue();
        }
    }

    @Test
    void a_missing_server_is_reported_with_the_command_that_builds_it() throws IOException {
        Files.delete(layout.libertyHome().resolve("usr/servers/concord/apps/concord-server.war"));

        try (var cluster = new LocalCluster(layout)) {
            assertThatThrownBy(cluster::startAll)
                    .hasMessageContaining("the Concord WAR is not installed")
                    .hasMessageContaining("./mvnw -DskipTests package");
        }
    }

    private String environment(String nodeId) throws IOException {
        return Files.readString(layout.files().node(nodeId).output().resolve("environment"));
    }

    /** Returns the child processes that belong to the cluster of this test. */
    private static List<ProcessHandle> running(ClusterLayout layout) {
        return ProcessHandle.current()
                .children()
                .filter(process -> process.info()
                        .commandLine()
                        .map(line -> line.contains(FakeServer.class.getName())
                                || line.contains(layout.libertyHome().toString()))
                        .orElse(false))
                .toList();
    }
}
