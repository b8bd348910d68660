package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.it.versions.RowsApplication;
import io.concord.it.versions.VersionCall;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two Spring applications cache the rows of a real database, with slow loads, transactions and lost answers. */
@Tag("long")
class CachedMethodsIT {
    private static final int WRITES_EACH_PHASE = 30;

    @Test
    void no_call_returns_a_replaced_or_rolled_back_row_although_the_leader_is_killed() throws Exception {
        try (var database = new Postgres();
                var cluster = Clusters.of(3, "cached-methods");
                var applications =
                        new VersionClients(Host.of(cluster), RowsApplication.class, "cached-methods-calls")) {
            database.execute(RowsApplication.SCHEMA);
            cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
            for (int number = 0; number < RowsApplication.WRITERS; number++) {
                applications.start(number, database.url(), Integer.toString(number));
            }

            applications.awaitWrites(RowsApplication.KEYS, WRITES_EACH_PHASE);
            cluster.kill(Clusters.leader(cluster, ChaosCluster.ALL, Clusters.START_TIMEOUT));
            applications.awaitWrites(RowsApplication.KEYS, WRITES_EACH_PHASE);
            applications.finish();

            var history = applications.history();
            assertThat(history.staleReads()).isEmpty();
            assertThat(history.count(VersionCall.Kind.ROLLED_BACK)).isPositive();
            assertThat(applications.hits()).as("calls without a load").isGreaterThan(history.size() / 10);
        }
    }
}
