package io.concord.it;

import static io.concord.it.BatchIT.execute;
import static io.concord.it.BatchIT.increment;
import static io.concord.it.BatchIT.name;
import static io.concord.it.BatchIT.post;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.RequestId;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.protocol.ErrorCode.Effect;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.protocol.batch.BatchRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests batches with what only a cluster on Open Liberty has: metrics, and a leader that dies. */
@ExtendWith(SharedCluster.class)
class BatchOnClusterIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ROUNDS = 60;
    private static final int INCREMENTS_EACH_ROUND = 20;

    private final LocalCluster cluster;

    BatchOnClusterIT(LocalCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void batches_are_counted_in_the_request_metrics() throws IOException {
        var client = client("n1", TokenGroup.WRITER);
        post(client, BatchCodec.encode(new BatchRequest(List.of())), BatchCodec.MEDIA_TYPE);
        post(client, new byte[] {9}, BatchCodec.MEDIA_TYPE);

        var metrics = Client.text(client.send("GET", "/metrics", null));

        assertThat(metrics.lines().filter(line -> line.startsWith("concord_requests_total{")))
                .anyMatch(line -> line.contains("operation=\"execute\"") && line.contains("result=\"ok\""))
                .anyMatch(
                        line -> line.contains("operation=\"execute\"") && line.contains("result=\"invalid-request\""));
    }

    @Tag("long")
    @Test
    void every_increment_counts_once_while_the_leader_is_killed() throws IOException {
        var leader = Clusters.leader(cluster, ALL, TIMEOUT);
        for (int round = 0; round < ROUNDS; round++) {
            if (round == ROUNDS / 3) {
                cluster.kill(leader);
            }
            settle(round, time());
        }
        cluster.start(leader);
        cluster.awaitReady(Clusters.START_TIMEOUT);

        var counted = (DataOutcome.Found)
                execute(client(leader, TokenGroup.WRITER), new BatchOperation.Get(name("counter"), false))
                        .replies()
                        .get(0)
                        .outcome();

        assertThat(new String(counted.entry().orElseThrow().value().toByteArray(), StandardCharsets.US_ASCII))
                .isEqualTo(Integer.toString(ROUNDS * INCREMENTS_EACH_ROUND));
    }

    /** Returns the cluster's time in milliseconds, from any running node. */
    private long time() throws IOException {
        var running = ALL.stream().filter(cluster::isRunning).findFirst().orElseThrow();
        return execute(client(running, TokenGroup.WRITER)).timeMillis();
    }

    /** Sends the increments of a round to one node after the other until the outcome of each is certain. */
    private void settle(int round, long firstMillis) {
        List<BatchOperation> open = new ArrayList<>(IntStream.range(0, INCREMENTS_EACH_ROUND)
                .mapToObj(i -> (BatchOperation) new BatchOperation.Write(
                        new RequestId("count-" + round + "-" + i), firstMillis, increment("counter")))
                .toList());
        var until = Instant.now().plus(TIMEOUT);
        for (int attempt = round; !open.isEmpty(); attempt++) {
            assertThat(Instant.now()).isBefore(until);
            try {
                var replies = execute(
                                client(ALL.get(attempt % 3), TokenGroup.WRITER), open.toArray(BatchOperation[]::new))
                        .replies();
                var left = new ArrayList<BatchOperation>();
                for (int i = 0; i < replies.size(); i++) {
                    if (!isSettled(replies.get(i).outcome())) {
                        left.add(open.get(i));
                    }
                }
                open = left;
            } catch (IOException e) {
                assertThat(cluster.isRunning(ALL.get(attempt % 3))).isFalse();
            }
        }
    }

    private static boolean isSettled(Outcome outcome) {
        if (outcome instanceof BatchOutcome.Failed failed) {
            assertThat(failed.effect()).as(failed.detail()).isNotEqualTo(Effect.REFUSED);
            return false;
        }
        assertThat(outcome).isInstanceOf(DataOutcome.Incremented.class);
        return true;
    }

    private Client client(String nodeId, TokenGroup group) {
        return SharedCluster.client(cluster, nodeId, group);
    }
}
