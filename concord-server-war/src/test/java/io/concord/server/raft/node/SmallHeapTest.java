package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.server.raft.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts a node in a process whose heap is smaller than its data. */
@Tag("wide")
class SmallHeapTest {
    private static final int VALUES = 64;
    private static final Pattern ADVICE = Pattern.compile("the heap of \\d+ MB is too small .* (-Xmx\\d+m)");

    enum Place {
        SNAPSHOT,
        LOG
    }

    @ParameterizedTest
    @CsvSource({"SNAPSHOT, -XX:+UseG1GC", "LOG, -XX:+UseSerialGC"})
    void the_start_is_refused_with_a_size_of_the_heap_that_is_enough(Place place, String collector) throws Exception {
        var directory = "small-heap-" + place;
        store(directory, place);

        var refused = start(directory, collector, "-Xmx64m");
        try {
            await().atMost(NodeCluster.TIMEOUT).until(() -> !refused.isAlive());
        } finally {
            refused.kill();
        }

        var log = Files.readString(log(directory));
        assertThat(log).containsPattern(ADVICE).doesNotContain("OutOfMemoryError");
        var advised = ADVICE.matcher(log).results().findFirst().orElseThrow().group(1);
        var started = start(directory, collector, advised);
        try {
            await().atMost(NodeCluster.TIMEOUT)
                    .until(() -> started.ask("get", "last").join(), "written"::equals);
        } finally {
            started.kill();
            started.awaitEnd();
        }
    }

    private static void store(String directory, Place place) {
        try (var cluster = new NodeCluster(directory, 1)) {
            cluster.start("n1", config -> TestNodes.snapshotting(config, Long.MAX_VALUE));
            var node = cluster.leader();
            for (var i = 0; i < VALUES; i++) {
                NodeCluster.put(node, "large/" + i, new byte[1_000_000]);
            }
            NodeCluster.put(node, "last", "written");
            if (place == Place.SNAPSHOT) {
                node.control()
                        .snapshot(NodeCluster.deadline())
                        .toCompletableFuture()
                        .join();
            }
        }
    }

    /** Starts the node with the options of the image, in which no code can catch an {@link OutOfMemoryError}. */
    private static ChildNode start(String directory, String collector, String heap) throws IOException {
        return ChildNode.start(
                List.of(collector, heap, "-XX:G1HeapRegionSize=4m", "-XX:+ExitOnOutOfMemoryError"),
                NodeProcess.arguments("n1", TestNodes.ports(1), directory, NodeProcess.DiskKind.REAL),
                log(directory));
    }

    private static Path log(String directory) {
        return Path.of("target", directory, "n1.log");
    }
}
