package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.server.config.TestSettings;
import io.concord.server.raft.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first member of a cluster that {@code concord init --add} has grown. */
@Tag("long")
class FoundersTest {
    private static final String ADDED = "added=n2\nadded=n3\n";
    private static final List<String> OTHERS = List.of("n2", "n3");

    @AutoClose
    private final NodeCluster cluster = new NodeCluster("founders-test", 3);

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, false"})
    void it_founds_beside_empty_nodes_and_joins_them_after_a_lost_disk(boolean isOldCopy, boolean othersAnswer)
            throws IOException {
        startOthers();
        var first = startFirst(ADDED);
        assertThat(cluster.leader()).isSameAs(first);
        NodeCluster.put(first, "price", "1");
        for (var id : OTHERS) {
            await().atMost(NodeCluster.TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> cluster.leader()
                            .control()
                            .promote(id, NodeCluster.deadline())
                            .toCompletableFuture()
                            .join());
        }
        cluster.stop("n1");
        cluster.wipe("n1");
        cluster.leader();
        if (!othersAnswer) {
            OTHERS.forEach(cluster::stop);
        }

        var again = startFirst(isOldCopy ? ADDED : "");

        assertThat(again.cluster().status().leader()).isNotEqualTo(Optional.of("n1"));
        if (!othersAnswer) {
            startOthers();
        }
        assertThat(cluster.leader()).isNotSameAs(again);
        assertThat(NodeCluster.view(again).get(Namespace.DEFAULT, new Key("price")))
                .isPresent();
    }

    private void startOthers() {
        OTHERS.forEach(id -> cluster.start(id, config -> TestNodes.joining(config, 64 << 20)));
    }

    private RaftNode startFirst(String bootstrap) throws IOException {
        var ports = cluster.ports();
        var settings = new TestSettings(Path.of("target/founders-test/n1"));
        var file = Files.writeString(Path.of("target/founders-test/bootstrap"), bootstrap);
        settings.properties()
                .putAll(Map.of(
                        "concord.node.id", "n1",
                        "concord.cluster.name", "founders-test",
                        "concord.cluster.members",
                                "n1=127.0.0.1:%s,n2=127.0.0.1:%s,n3=127.0.0.1:%s"
                                        .formatted(ports.get(0), ports.get(1), ports.get(2)),
                        "concord.cluster.bootstrap-file", file.toAbsolutePath().toString(),
                        "concord.raft.stack", TestNodes.STACK.toString(),
                        "concord.raft.election-timeout-millis", "300",
                        "concord.auth.enabled", "false"));
        return cluster.start("n1", unused -> settings.read());
    }
}
