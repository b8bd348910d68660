package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.console.ShellText;
import io.concord.cli.dev.cluster.HealthProbe;
import io.concord.cli.dev.cluster.NodeHealth;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.cli.dev.layout.NodeLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the steps that {@code concord init} prints, in the unpacked archive and with a blank in the path of the folders. */
@Tag("long")
class InitIT {
    private static final String DIR = " --dir 'my cluster'";

    private final Path root = Files.createDirectories(Clusters.emptied("init"));
    private final StandIns programs = new StandIns(root.resolve("programs"));
    private final OperatorShell shell = new OperatorShell(root, programs);
    private final List<NodeLayout> nodes = new FreePorts().nodes(4);
    private final List<NodeLayout> founders = nodes.subList(0, 3);
    private final List<ServerProcess> servers = new ArrayList<>();

    InitIT() throws IOException {}

    @BeforeEach
    void unpack() throws IOException {
        shell.run("tar --strip-components=1 -xzf "
                + ShellText.quote(Archive.file().toString()));
    }

    @AfterEach
    void stop() {
        ServerProcess.close(servers);
        programs.close();
    }

    @Test
    void the_folders_found_a_cluster_once_and_it_grows_with_renewed_certificates() throws Exception {

        var members = founders.stream().map(InitIT::argument).collect(Collectors.joining(" "));
        var steps = commands(shell.run("bin/concord init " + members + DIR));
        var bootstrap = folder(nodes.get(0)).resolve("founding/bootstrap");
        var oldCopy = Files.readString(bootstrap).replaceFirst("=\\d{4}", "=2020");

        startFounders(steps);
        founders.forEach(InitIT::awaitReady);
        assertThat(bootstrap).doesNotExist();
        shell.run(steps.subList(founders.size(), steps.size()));
        shell.run("bin/concord put greeting hello");

        shell.run("bin/concord init --renew" + DIR);
        for (var node : founders) {
            awaitServed(shell, node, folder(node));
        }
        grow(nodes.get(3));

        ServerProcess.close(servers);
        shell.run("rm -r 'my cluster'/*/data n?.log");
        Files.writeString(bootstrap, oldCopy);
        var refused = shell.tryOut(steps.get(0));
        assertThat(refused.exitCode()).isEqualTo(78);
        assertThat(refused.err()).contains("old copy");
        Files.delete(bootstrap);
        startFounders(steps);
        for (var node : founders) {
            await().atMost(Clusters.START_TIMEOUT)
                    .untilAsserted(() -> assertThat(console(node)).content().contains("as a learner"));
            assertThat(new HealthProbe().check(node).phase()).isNotEqualTo(NodeHealth.Phase.READY);
        }
    }

    @Test
    void the_printed_commands_found_and_grow_a_cluster_with_multicast() throws IOException {
        var steps = commands(shell.run("bin/concord init --multicast --data-size 1GB " + argument(nodes.get(0)) + DIR));

        start(nodes.get(0), steps.get(0));
        shell.run(steps.subList(1, steps.size()));
        shell.run("bin/concord put greeting hello");

        grow(nodes.get(3));
    }

    private void grow(NodeLayout node) throws IOException {
        shell.replace("n4=host4", argument(node) + DIR);
        var steps = commands(shell.run(Runbook.of("docs/operations/machines.md").block("Grow")));
        start(node, steps.get(0));

        assertThat(shell.run(steps.subList(1, steps.size()))).contains("'n4' is a voter");
        awaitReady(node);
        assertThat(shell.run("bin/concord get greeting --endpoint https://127.0.0.1:" + node.httpsPort()))
                .isEqualTo("hello");
    }

    /** Returns the node as an argument of {@code init}. */
    static String argument(NodeLayout node) {
        return node.member() + ":" + node.httpsPort() + ":" + node.httpPort();
    }

    static void awaitReady(NodeLayout node) {
        var probe = new HealthProbe();
        await().atMost(Clusters.START_TIMEOUT).until(() -> probe.check(node).phase() == NodeHealth.Phase.READY);
    }

    /** Waits until both ports of the node show the certificate in the folder, and OpenSSL accepts it. */
    static void awaitServed(OperatorShell shell, NodeLayout node, Path folder) throws IOException {
        var certificate = Files.readString(folder.resolve("tls.crt"));
        for (int port : List.of(node.httpsPort(), node.clusterPort())) {
            var connect = "openssl s_client -x509_strict -CAfile " + ShellText.quote(folder + "/ca.crt")
                    + " -connect 127.0.0.1:" + port + " </dev/null";
            await().atMost(Clusters.START_TIMEOUT)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(
                            () -> assertThat(shell.tryOut(connect).out()).contains(certificate, "Verification: OK"));
        }
    }

    /** Returns the commands in the output of {@code init}. */
    static List<String> commands(String printed) {
        return printed.lines()
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
    }

    private void startFounders(List<String> steps) throws IOException {
        for (int i = 0; i < founders.size(); i++) {
            start(founders.get(i), steps.get(i));
        }
    }

    private void start(NodeLayout node, String command) throws IOException {
        Files.writeString(
                folder(node).resolve("concord.env"),
                "JVM_ARGS=" + ServerProcess.JVM_ARGS + "\n",
                StandardOpenOption.APPEND);
        // After the printed steps, the operator's shell has the variables of the command line.
        var environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "CONCORD_PROFILE",
                "default",
                "CONCORD_PROFILES",
                "profiles.properties",
                "CONCORD_TOKEN_FILE",
                "admin.token");
        servers.add(ServerProcess.start(node.id(), "sh", root, console(node), environment, "-c", "exec " + command));
    }

    private Path folder(NodeLayout node) {
        return root.resolve("my cluster").resolve(node.id());
    }

    private Path console(NodeLayout node) {
        return root.resolve(node.id() + ".log");
    }
}
