package io.concord.it;

import static io.concord.it.versions.RowsApplication.BURSTS;
import static io.concord.it.versions.RowsApplication.COHERENT;
import static io.concord.it.versions.RowsApplication.KEYS;
import static io.concord.it.versions.RowsApplication.LOCAL;
import static io.concord.it.versions.RowsApplication.WRITERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.it.versions.CommitsApplication;
import io.concord.it.versions.CommitsApplication.Role;
import io.concord.it.versions.RowsApplication;
import io.concord.it.versions.VersionCall;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Spring applications cache the rows of a real database, while they and the members fail. */
@Tag("long")
class LocalHistoryIT {
    private static final int READER = WRITERS;
    private static final int CALLS_MIN = 1_000_000;
    private static final int HITS_BEFORE_FAULT = 10_000;

    /** One writer has local values and the other has shared ones. The third application only reads, with local values. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void a_million_calls_return_no_old_row_while_instances_and_members_fail() throws Exception {
        try (var database = new Postgres();
                var chaos = ChaosCluster.start("local");
                var instances = new VersionClients(Host.of(chaos.cluster()), RowsApplication.class, "local-calls")) {
            database.execute(RowsApplication.SCHEMA);
            instances.start(0, database.url(), "0", LOCAL, BURSTS);
            instances.start(1, database.url(), "1");
            instances.start(READER, database.url(), "2", LOCAL, BURSTS);
            instances.awaitWrites(KEYS, 10);

            cutOff(instances, READER);
            pause(instances, 0);

            // Both writers are killed, and exchange their modes.
            instances.awaitHits(0, HITS_BEFORE_FAULT);
            instances.start(1, database.url(), "1", LOCAL, BURSTS);
            instances.awaitWrites(KEYS, 10);
            instances.start(0, database.url(), "0", COHERENT);
            instances.awaitWrites(KEYS, 10);
            cutOff(instances, 1);

            disturbMembers(chaos, instances);
            while (instances.history().size() < CALLS_MIN) {
                awaitLocalHits(instances);
            }
            instances.finish();

            var history = instances.history();
            assertThat(history.staleReads()).isEmpty();
            assertThat(history.count(VersionCall.Kind.ROLLED_BACK)).isPositive();
            assertThat(instances.hits()).as("hits").isGreaterThan(history.size() / 2);
        }
    }

    /** All values are local, so the evictions are notices. Instance 0 writes, and instance 1 only reads. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void the_recommended_settings_leave_no_old_row_after_a_death_an_outage_or_a_deposed_leader() throws Exception {
        try (var database = new Postgres();
                var chaos = ChaosCluster.start("notices");
                var instances =
                        new VersionClients(Host.of(chaos.cluster()), CommitsApplication.class, "notice-calls")) {
            database.execute(CommitsApplication.SCHEMA);
            instances.start(1, database.url(), Role.READS.name());

            for (var death : List.of(Role.DIES_WITH_KNOWN_KEY, Role.DIES_WITH_LATE_KEY)) {
                instances.awaitHits(1, 1_000);
                instances.start(0, database.url(), death.name());
                await().atMost(Clusters.START_TIMEOUT)
                        .until(() -> !instances.process(0).isAlive());
                instances.kill(0);
                awaitReadsAfter(instances, CommitsApplication.DEATH_MAX);
            }
            assertThat(instances.history().writes(0)).isEqualTo(2);

            for (var fault : List.of(Fault.LEADER_PAUSED, Fault.LEADER_CUT_OFF, Fault.LEADER_PAUSED)) {
                // The writer asks the followers, which also forward its notices for the old leader to the new one.
                var leader = chaos.leader();
                var unused = Integer.toString(ChaosCluster.ALL.indexOf(leader));
                instances.start(0, database.url(), Role.WRITES.name(), unused);
                awaitHitsAndWrites(instances);
                fault.strike(chaos, leader);
                awaitHitsAndWrites(instances);
                chaos.heal(Clusters.START_TIMEOUT);
            }

            instances.start(0, database.url(), Role.WRITES.name());
            for (var outage : List.of(Duration.ofSeconds(4), Duration.ofSeconds(8))) {
                awaitHitsAndWrites(instances);
                var leader = chaos.leader();
                chaos.pause(ChaosCluster.others(leader).get(0));
                chaos.pause(
                        outage.toSeconds() == 4
                                ? leader
                                : ChaosCluster.others(leader).get(1));
                awaitTime(instances, outage);
                chaos.heal(Clusters.START_TIMEOUT);
            }
            awaitHitsAndWrites(instances);
            instances.finish();

            assertThat(instances.history().staleReads()).isEmpty();
        }
    }

    private static void awaitHitsAndWrites(VersionClients instances) throws IOException {
        instances.awaitWrites(CommitsApplication.KEYS, 2);
        instances.awaitHits(0, 1_000);
        instances.awaitHits(1, 1_000);
    }

    private static void awaitReadsAfter(VersionClients instances, Duration time) throws IOException {
        awaitTime(instances, time);
        instances.awaitHits(1, 1_000);
        assertThat(instances.history().staleReads()).isEmpty();
    }

    private static void awaitTime(VersionClients instances, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        instances.awaitUntil("the end of " + time, () -> System.nanoTime() - end > 0);
    }

    /** The instance answers from memory until its lease ends. So this fails if writers do not wait for confirmations. */
    private static void cutOff(VersionClients instances, int number) throws IOException {
        instances.awaitHits(number, HITS_BEFORE_FAULT);
        instances.process(number).cutOff();
        awaitWritesOfOthers(instances, number);
        instances.process(number).reconnect();
        assertThat(instances.history().staleReads()).isEmpty();
    }

    private static void pause(VersionClients instances, int number) throws IOException {
        instances.awaitHits(number, HITS_BEFORE_FAULT);
        instances.process(number).pause();
        awaitWritesOfOthers(instances, number);
        instances.process(number).resume();
    }

    private static void disturbMembers(ChaosCluster chaos, VersionClients instances) throws IOException {
        for (var fault : List.of(Fault.LEADER_PAUSED, Fault.LEADER_CUT_OFF, Fault.LEADER_KILLED)) {
            chaos.heal(Clusters.START_TIMEOUT);
            awaitLocalHits(instances);
            fault.strike(chaos, chaos.leader());
            instances.awaitWrites(KEYS, 3);
        }
        awaitLocalHits(instances);
    }

    private static void awaitLocalHits(VersionClients instances) throws IOException {
        instances.awaitHits(1, HITS_BEFORE_FAULT);
        instances.awaitHits(READER, HITS_BEFORE_FAULT);
    }

    /** Lets a fault last until the instance has old values. */
    private static void awaitWritesOfOthers(VersionClients instances, int number) throws IOException {
        instances.awaitWrites(KEYS, key -> key % WRITERS != number, 3);
    }
}
