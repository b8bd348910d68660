package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.it.versions.CoherentReader;
import io.concord.it.versions.Loops;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three processes read through coherent near caches, while writers change the entries by HTTP. A fourth one reads under the leader's lease. */
@Tag("long")
class CoherentHistoryIT {
    private static final int CLIENTS = 3;
    private static final int HITS_MIN = 1_000_000;
    private static final int HITS_BEFORE_FAULT = 5_000;

    @Test
    void a_million_local_hits_are_linearizable_while_clients_and_members_fail() throws Exception {
        try (var chaos = ChaosCluster.start("coherent");
                var clients = new VersionClients(Host.of(chaos.cluster()), CoherentReader.class, "coherent-calls")) {
            try (var writers = new Loops()) {
                VersionWriter.start(Host.of(chaos.cluster()), clients.history(), writers);
                for (int number = 0; number < CLIENTS; number++) {
                    clients.start(number);
                }
                clients.start(CLIENTS, CoherentReader.MOSTLY_REMOTE);
                awaitWrites(clients);

                disturbClients(clients);
                disturbMembers(chaos, clients);
                for (int number = 0; number < CLIENTS; number++) {
                    clients.awaitHits(number, HITS_BEFORE_FAULT);
                }
                clients.awaitUntil("a million hits", () -> clients.hits() >= HITS_MIN);
            }
            clients.finish();

            assertThat(clients.history().notLinearizable()).isEmpty();
            assertThat(clients.hits())
                    .as("local hits")
                    .isGreaterThan(clients.history().size() / 2);
        }
    }

    @Test
    void the_check_fails_if_a_client_ignores_recalls() throws Exception {
        try (var host = EmbeddedHost.start();
                var clients = new VersionClients(host, CoherentReader.class, "coherent-flawed-calls")) {
            try (var writers = new Loops()) {
                VersionWriter.start(host, clients.history(), writers);
                clients.start(0, CoherentReader.WITHOUT_RECALLS);

                clients.awaitUntil(
                        "an old value", () -> !clients.history().staleReads().isEmpty());
            }
            clients.finish();

            assertThat(clients.history().notLinearizable())
                    .anyMatch(violation -> violation.matches("READ .* began after .*"));
        }
    }

    private static void disturbClients(VersionClients clients) throws IOException {
        clients.awaitHits(0, HITS_BEFORE_FAULT);
        clients.process(0).pause();
        awaitWrites(clients);
        clients.process(0).resume();

        clients.awaitHits(1, HITS_BEFORE_FAULT);
        clients.process(1).cutOff();
        awaitWrites(clients);
        clients.process(1).reconnect();

        clients.awaitHits(2, HITS_BEFORE_FAULT);
        // Kills the running process.
        clients.start(2);
        awaitWrites(clients);
    }

    private static void disturbMembers(ChaosCluster chaos, VersionClients clients) throws IOException {
        int number = 0;
        for (var fault : List.of(Fault.LEADER_PAUSED, Fault.LEADER_CUT_OFF, Fault.LEADER_KILLED)) {
            chaos.heal(Clusters.START_TIMEOUT);
            clients.awaitHits(number++, HITS_BEFORE_FAULT);
            fault.strike(chaos, chaos.leader());
            awaitWrites(clients);
        }
    }

    /** Lets a fault last until each copy from before it is old. */
    private static void awaitWrites(VersionClients clients) throws IOException {
        clients.awaitWrites(CoherentReader.KEYS, 3);
    }
}
