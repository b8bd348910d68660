package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the logs of members with TLS while another one is killed, paused and stopped. */
@Tag("long")
class LostMemberLogTest {
    private static final List<String> OTHERS = List.of("n2", "n3");
    private static final String LOST = "has lost member n1";
    private static final String RETURNED = "reaches member n1 again";

    private final ProcessCluster cluster = new ProcessCluster("lost-member", 3, NodeProcess.DiskKind.REAL);

    LostMemberLogTest() throws IOException {}

    @Test
    void each_loss_and_each_return_is_one_line() throws IOException {
        try (cluster) {
            cluster.useTls();
            cluster.startAll();

            cluster.kill(List.of("n1"));
            awaitLines(LOST, 1);
            cluster.startAll();
            awaitLines(RETURNED, 1);

            cluster.node("n1").pause();
            awaitLines(LOST, 2);
            cluster.node("n1").goOn();
            awaitLines(RETURNED, 2);

            cluster.stop("n1");
            awaitLines(LOST, 3);
            cluster.startAll();
            awaitLines(RETURNED, 3);

            for (var id : OTHERS) {
                var log = Files.readAllLines(cluster.log(id));
                assertThat(log).as(id).noneMatch(line -> line.startsWith("\tat ") || line.startsWith("SEVERE"));
                assertThat(log.stream().filter(line -> line.startsWith("WARNING") && !line.contains(LOST)))
                        .as("other warnings of %s: at most a lost majority and an abandoned connection", id)
                        .allMatch(line -> line.contains("of the voting members") || line.contains("JGRP000006"))
                        .filteredOn(line -> line.contains("JGRP"))
                        .hasSizeLessThan(2);
            }
        }
    }

    private void awaitLines(String text, long count) {
        for (var id : OTHERS) {
            await(id + " " + text)
                    .atMost(NodeCluster.TIMEOUT)
                    .until(
                            () -> Files.readAllLines(cluster.log(id)).stream()
                                    .filter(line -> line.contains(text))
                                    .count(),
                            found -> found == count);
        }
    }
}
