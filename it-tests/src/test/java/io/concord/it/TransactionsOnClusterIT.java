package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that transactions stay whole while the leader dies. */
@Tag("long")
@ExtendWith(SharedCluster.class)
class TransactionsOnClusterIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    private final LocalCluster cluster;
    private final Client n1;
    private final Client n2;
    private final Client n3;

    TransactionsOnClusterIT(LocalCluster cluster) {
        this.cluster = cluster;
        n1 = SharedCluster.client(cluster, "n1", TokenGroup.WRITER);
        n2 = SharedCluster.client(cluster, "n2", TokenGroup.WRITER);
        n3 = SharedCluster.client(cluster, "n3", TokenGroup.WRITER);
    }

    @Test
    void transfers_never_change_the_sum_while_a_leader_is_killed() throws IOException {
        try (var bank = Bank.open(cluster, ALL)) {
            awaitTransfers(bank, 50);
            var leader = Clusters.leader(cluster, ALL, Duration.ofSeconds(30));
            cluster.kill(leader);
            awaitTransfers(bank, bank.moved() + 50);
            cluster.start(leader);
            cluster.awaitReady(Clusters.START_TIMEOUT);
            awaitTransfers(bank, bank.moved() + 50);
            bank.finish();
        }
        for (var node : List.of(n1, n2, n3)) {
            assertThat(Bank.sumOfRange(node)).isEqualTo(Bank.SUM);
            assertThat(node.get("account/0").statusCode()).isEqualTo(200);
        }
    }

    /** Reads the sum on all nodes until this many transfers have been made. */
    private void awaitTransfers(Bank bank, int count) {
        await().atMost(Duration.ofSeconds(60))
                .ignoreException(IOException.class)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    for (var node : List.of(n1, n2, n3)) {
                        assertSum(node);
                    }
                    return bank.moved() >= count;
                });
    }

    private static void assertSum(Client node) {
        try {
            assertThat(Bank.sumOfRange(node)).isEqualTo(Bank.SUM);
            assertThat(Bank.sumOfTransaction(node)).isEqualTo(Bank.SUM);
        } catch (IOException down) {
            // The node is down. Only nodes that respond are checked.
        }
    }
}
