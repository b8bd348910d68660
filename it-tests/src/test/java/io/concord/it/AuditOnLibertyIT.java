package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link AuditContract} on Open Liberty, and tests whether later changes of the log are detected. */
@Tag("long")
class AuditOnLibertyIT extends AuditContract {
    private static final Path DIRECTORY = Clusters.emptied("audit-log");

    private static LocalCluster cluster = Clusters.of(
            1,
            "audit",
            Clusters.OPTIONS
                    .withEnvironment(
                            "CONCORD_AUDIT_FILE",
                            DIRECTORY.resolve("audit.jsonl").toString())
                    .withEnvironment("CONCORD_AUDIT_EVENTS", EVENTS));

    AuditOnLibertyIT() {
        super(Host.of(cluster), DIRECTORY);
    }

    @BeforeAll
    static void start() {
        cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void the_hash_chain_continues_after_restarts_and_a_kill_and_reveals_every_change() throws IOException {
        var root = client("root-3", TokenGroup.ADMIN);
        root.send("POST", "/v1/cluster/snapshot", null);
        line(of("root-3", "allowed"));
        cluster.stop("n1");
        assertThat(verify()).isZero();
        cluster.start("n1");
        cluster.awaitReady(Clusters.START_TIMEOUT);
        root.send("POST", "/v1/cluster/snapshot", null);
        cluster.kill("n1");
        var file = DIRECTORY.resolve("audit.jsonl");
        Files.writeString(file, "{\"seq\":99,\"prev\":\"to", StandardOpenOption.APPEND);
        assertThat(verify()).isEqualTo(3);

        cluster.start("n1");
        cluster.awaitReady(Clusters.START_TIMEOUT);

        var recovered = line(line -> line.getString("event").equals("recovered"));
        assertThat(recovered.getInt("cutBytes")).isEqualTo(20);
        assertThat(verify()).isZero();
        assertThat(lines().stream().filter(line -> line.getString("event").equals("started")))
                .hasSize(3);
        assertThat(lines().stream().filter(of("root-3", "begun"))).hasSize(2);
        tamper();
    }

    /** Changes copies of the log, so that the log of the server stays valid. */
    private static void tamper() throws IOException {
        var copy = Clusters.emptied("audit-copy");
        Files.createDirectories(copy);
        var log = copy.resolve("audit.jsonl");
        var original = Files.readString(DIRECTORY.resolve("audit.jsonl"));
        var whole = original.substring(0, original.lastIndexOf('\n') + 1);
        var lines = whole.lines().toList();
        for (int i = 0; i < lines.size() - 1; i++) {
            var rest = new ArrayList<>(lines);
            rest.remove(i);
            // A log without its first line is valid, because its oldest files may have been deleted.
            assertThat(verify(log, rest)).as("line %s is missing", i).isEqualTo(i == 0 ? 0 : 3);
            var changed = new ArrayList<>(lines);
            changed.set(i, lines.get(i).replace("\"node\":\"n1\"", "\"node\":\"n2\""));
            assertThat(verify(log, changed)).as("line %s is changed", i).isEqualTo(3);
        }
        var last = lines.get(lines.size() - 1);
        var hash = last.substring(last.length() - 66, last.length() - 2);
        assertThat(verify(log, lines, "--expect-last", hash)).isZero();
        assertThat(verify(log, lines.subList(0, lines.size() - 1))).isZero();
        assertThat(verify(log, lines.subList(0, lines.size() - 1), "--expect-last", hash))
                .isEqualTo(3);
    }

    private static int verify(Path log, List<String> lines, String... more) throws IOException {
        Files.writeString(log, String.join("\n", lines) + "\n");
        var arguments = new ArrayList<>(List.of("audit", "verify", log.toString()));
        arguments.addAll(List.of(more));
        return Concord.commandLine().execute(arguments.toArray(String[]::new));
    }
}
