package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jwt.SignedJWT;
import io.concord.cli.console.Terminal;
import io.concord.cli.dev.cluster.FakeLiberty;
import io.concord.cli.dev.layout.ClusterDirectory;
import io.concord.cli.dev.layout.ClusterSettings;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.cli.dev.layout.NodeLayout;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConcordTest {
    @TempDir
    Path home;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final NodeLayout first = new FreePorts().nodes(1).get(0);

    @BeforeEach
    void install() throws IOException {
        FakeLiberty.install(home.resolve("liberty-config/.liberty/wlp"));
    }

    private int concord(String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        var terminal = Terminal.plain(out, err);
        return Concord.run(home, terminal, arguments);
    }

    private int startDetached(String... more) {
        List<String> arguments = new ArrayList<>(List.of("dev", "--detach", "--nodes", "1", "--start-timeout", "60s"));
        arguments.addAll(List.of("--http-port", Integer.toString(first.httpPort())));
        arguments.addAll(List.of("--cluster-port", Integer.toString(first.clusterPort())));
        arguments.addAll(List.of(more));
        return concord(arguments.toArray(String[]::new));
    }

    @Test
    @Tag("wide")
    void a_detached_cluster_can_be_inspected_used_and_stopped() throws Exception {
        try {
            assertThat(startDetached()).as(err.toString()).isZero();
            assertThat(out.toString())
                    .contains("n1     0 s  starting", "ready", "export CONCORD_TOKEN=ey")
                    .contains("curl -i -H @" + home.toAbsolutePath() + "/.concord/auth.header")
                    .contains(first.endpoint() + "/v1/kv/greeting");

            assertThat(startDetached()).isEqualTo(1);
            assertThat(err.toString()).contains("already running").contains("[n1]");

            assertThat(concord("dev", "status")).isZero();
            assertThat(out.toString())
                    .contains("NODE")
                    .contains(first.endpoint().toString());

            assertThat(concord("dev", "env")).isZero();
            List<String> lines = out.toString().lines().toList();
            assertThat(lines).hasSize(3);
            assertThat(lines.get(0)).isEqualTo("unset CONCORD_PROFILE CONCORD_TOKEN_FILE CONCORD_CA_FILE");
            assertThat(lines.get(1)).isEqualTo("export CONCORD_ENDPOINTS=" + first.endpoint());
            assertThat(validity(lines.get(2).replace("export CONCORD_TOKEN=", "")))
                    .isEqualTo(Duration.ofHours(24));

            a_token_is_printed_alone();
        } finally {
            assertThat(concord("dev", "stop")).isZero();
        }
        assertThat(out.toString()).startsWith("Stopped n1");
        assertThat(concord("dev", "status")).isEqualTo(3);
        assertThat(out.toString()).contains("dead: stopped");
        assertThat(concord("dev", "--nodes", "3")).isEqualTo(1);
        assertThat(err.toString()).contains("cluster of 1 nodes").contains("--nodes 3");
    }

    private void a_token_is_printed_alone() throws Exception {
        assertThat(concord("dev", "token", "--group", "reader", "--subject", "bob", "--valid", "5m"))
                .isZero();
        var token = out.toString().strip();
        var claims = SignedJWT.parse(token).getJWTClaimsSet();
        assertThat(claims.getSubject()).isEqualTo("bob");
        assertThat(claims.getStringListClaim("groups")).containsExactly("concord-reader");
        assertThat(validity(token)).isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    @Tag("wide")
    void a_cluster_whose_nodes_all_die_in_the_foreground_fails() throws Exception {
        var command = new Thread(() -> concord(
                "dev",
                "--nodes",
                "1",
                "--http-port",
                Integer.toString(first.httpPort()),
                "--cluster-port",
                Integer.toString(first.clusterPort())));
        command.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> out.toString().contains("Ctrl-C stops the"));

        ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("FakeServer"))
                .forEach(ProcessHandle::destroyForcibly);
        command.join(Duration.ofMinutes(1).toMillis());

        assertThat(command.isAlive()).isFalse();
        assertThat(err.toString())
                .contains("node n1 ended with exit code 137; its log: " + home)
                .contains("all nodes have ended");
    }

    @Test
    void the_data_of_one_kind_of_node_is_refused_by_the_other_kind_and_stays_unchanged() {
        var directory = new ClusterDirectory(home.resolve(".concord"));
        directory.prepare();

        var liberty = new ClusterSettings(1, first.httpPort(), first.clusterPort());
        directory.write(liberty);
        assertThat(concord("dev", "--embedded", "--detach")).isEqualTo(1);
        assertThat(err.toString()).contains("belongs to a cluster of Open Liberty servers", "--data DIR");
        assertThat(directory.settings()).contains(liberty);

        var embedded = new ClusterSettings(1, first.httpPort(), first.clusterPort(), true);
        directory.write(embedded);
        assertThat(concord("dev", "--detach")).isEqualTo(1);
        assertThat(err.toString()).contains("belongs to an embedded node", "Start it with --embedded");
        assertThat(directory.settings()).contains(embedded);
        assertThat(directory.root().resolve("nodes")).doesNotExist();
    }

    @Test
    void options_that_an_embedded_node_does_not_have_are_wrong_usage() {
        assertThat(concord("dev", "--embedded", "--nodes", "3")).isEqualTo(2);
        assertThat(err.toString()).contains("--embedded starts one node");
        assertThat(concord("dev", "--embedded", "--cluster-port", "7900")).isEqualTo(2);
        assertThat(err.toString()).contains("an embedded node has no cluster port");

        assertThat(home.resolve(".concord")).doesNotExist();
    }

    @Test
    void the_data_directory_can_be_given_before_and_after_the_command() {
        Path data = home.resolve("elsewhere");

        assertThat(concord("dev", "env", "--data", data.toString())).isEqualTo(1);
        assertThat(err.toString()).contains("there is no cluster in " + data);
        assertThat(concord("dev", "--data", data.toString(), "env")).isEqualTo(1);
        assertThat(err.toString()).contains("there is no cluster in " + data);
    }

    @Test
    void a_missing_installation_is_reported_with_the_command_that_builds_it() throws IOException {
        Files.delete(home.resolve("liberty-config/.liberty/wlp/usr/servers/concord/apps/concord-server.war"));

        assertThat(concord("dev")).isEqualTo(1);
        assertThat(err.toString()).startsWith("concord: the Concord WAR").contains("./mvnw -DskipTests package");
    }

    @Test
    void wrong_usage_exits_with_2_and_points_to_help() {
        assertThat(concord("dev", "--node", "3")).isEqualTo(2);
        assertThat(err.toString()).contains("--node").contains("concord dev --help");
        assertThat(concord("dev", "token", "--valid", "soon")).isEqualTo(2);
        assertThat(err.toString()).contains("'soon' is not a positive duration");
        assertThat(concord()).isEqualTo(2);
        assertThat(concord("dev", "--help")).isZero();
        assertThat(out.toString()).contains("--cluster-port").contains("stop");
    }

    @Test
    void a_value_that_looks_like_an_option_is_refused_with_advice() {
        assertThat(concord("put", "jvm", "-Xmx512m")).isEqualTo(2);

        assertThat(err.toString()).contains("'-Xmx512m'").contains("write -- before it");
    }

    private static Duration validity(String token) throws Exception {
        var claims = SignedJWT.parse(token).getJWTClaimsSet();
        return Duration.between(
                claims.getIssueTime().toInstant(), claims.getExpirationTime().toInstant());
    }
}
