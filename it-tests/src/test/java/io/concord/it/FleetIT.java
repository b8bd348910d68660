package io.concord.it;

import static io.concord.it.ChaosCluster.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.it.Fleet.Role;
import io.concord.it.fleet.FleetApplication;
import io.concord.it.fleet.FleetApplication.Command;
import io.concord.it.versions.VersionCall;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Twenty Spring instances cache the rows of a real database, while some of them, their networks and the members fail in a random order. */
@Tag("long")
@Tag("random")
class FleetIT {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final boolean IS_RELEASED = Boolean.getBoolean("fleet.released");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Random random = new Random(SEED);
    private final LocalCluster cluster = IS_RELEASED ? releasedCluster() : Clusters.of(ALL.size(), "fleet");
    private final Pauses pauses = new Pauses(cluster);

    FleetIT() throws IOException {}

    private static LocalCluster releasedCluster() throws IOException {
        var servers = ReleasedServers.of("fleet-servers", ALL);
        for (var id : ALL) {
            servers.install(id, ServerRelease.built(ServerRelease.LAST));
        }
        var layout = new ClusterLayout(
                "fleet", new FreePorts().nodes(ALL.size()), Clusters.emptied("fleet"), Clusters.libertyHome());
        return new LocalCluster(layout, servers.options(Clusters.OPTIONS, ALL));
    }

    @AfterEach
    void stop() {
        pauses.resumeAll();
        cluster.close();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void faults_leave_no_stale_value_and_cost_the_healthy_instances_little() throws Exception {
        var classPath = IS_RELEASED ? ServerRelease.lastClientClassPath() : OtherJvm.CLASS_PATH;
        cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
        try (var database = new Postgres()) {
            database.execute(FleetApplication.SCHEMA);
            try (var fleet = new Fleet(Host.of(cluster), classPath, database.url(), random)) {
                warmUp(fleet);
                var judge = new FleetJudge(fleet);
                var softly = new SoftAssertions();

                softly.assertThatCode(() -> strikeInTurn(fleet, judge)).doesNotThrowAnyException();

                softly.assertThat(judge.violations())
                        .as("-Drandom.seed=%d", SEED)
                        .isEmpty();
                softly.assertThat(fleet.history().count(VersionCall.Kind.WRITTEN))
                        .isPositive();
                softly.assertAll();
            }
        }
    }

    private void strikeInTurn(Fleet fleet, FleetJudge judge) throws IOException {
        for (var fault : faults()) {
            System.out.println(fault + " begins");
            strike(fault, fleet);
            healMembers();
            fleet.recover();
            judge.judge(fault);
        }
    }

    /** The first calls load classes and values, so their costs do not count. */
    private static void warmUp(Fleet fleet) throws IOException {
        fleet.recover();
        fleet.tellHealthy(Command.WRITE);
        fleet.tellHealthy(Command.PROBE);
        fleet.tellHealthy(Command.BURST);
        fleet.recover();
    }

    private List<FleetFault> faults() {
        var named = System.getProperty("fleet.faults");
        if (named != null) {
            return Stream.of(named.split(",", -1)).map(FleetFault::valueOf).toList();
        }
        var all = Arrays.asList(FleetFault.values());
        Collections.shuffle(all, random);
        return all;
    }

    private void strike(FleetFault fault, Fleet fleet) throws IOException {
        var victim = fleet.victims().get(0);
        var leader = Clusters.leader(cluster, ALL, TIMEOUT);
        var followers = ChaosCluster.others(leader);
        var follower = followers.get(random.nextInt(followers.size()));
        switch (fault) {
            case NONE -> {
                fleet.tellHealthy(Command.BURST);
                runFor(3_000);
            }
            case READERS_KILLED_IN_TURN -> killInTurn(fleet);
            case READER_PAUSED_BEYOND_ITS_LEASE -> pause(victim, random.nextInt(3_000, 6_000));
            case BUSY_WRITER_PAUSED -> pauseBusy(victim);
            case BUSY_WRITER_KILLED -> killBusy(victim);
            case WRITER_DIES_IN_COMMIT -> {
                victim.dieInCommit();
                awaitEnd(victim);
            }
            case LEADER_KILLED_WHILE_READER_STOPS -> {
                cluster.kill(leader);
                victim.jvm.process().getOutputStream().close();
                awaitEnd(victim);
                assertThat(victim.jvm.process().exitValue())
                        .as("exit code of an orderly stop")
                        .isZero();
            }
            case LEADER_PAUSED -> {
                pauses.pause(leader);
                await().atMost(TIMEOUT).until(() -> followers.contains(Clusters.leader(cluster, followers, TIMEOUT)));
                fleet.recover();
            }
            case FOLLOWER_PAUSED -> {
                pauses.pause(follower);
                runFor(beyondTheTimeout());
            }
            case CLUSTER_DOWN -> pauseAllMembers(fleet);
            case WRITERS_PAUSED_BEYOND_THE_TIMEOUT -> pauseWriters(fleet);
            case CONNECTIONS_DROPPED -> dropConnections(fleet);
            case WRITERS_CUT_OFF -> cutOffWriters(fleet);
            case MAJORITY_PAUSED -> pauseMajority(fleet, List.of(leader, follower));
            case LEADER_PAUSED_AMID_FAULTS -> overlap(fleet, leader);
            case FOLLOWER_PAUSED_AMID_FAULTS -> {
                fleet.victim(Role.ROLLBACK_WRITER).write(Command.BE_BUSY);
                overlap(fleet, follower);
            }
        }
    }

    private static void startWriters(Fleet fleet) throws IOException {
        for (var writer : fleet.writers()) {
            writer.write(Command.WRITE_OWN_KEYS);
        }
        runFor(1_500);
    }

    /** The evictions wait for a paused reader, so they are under way when their writers pause. */
    private void pauseWriters(Fleet fleet) throws IOException {
        startWriters(fleet);
        fleet.victim(Role.READER).pause();
        runFor(1_000);
        fleet.writers().forEach(FleetVictim::pause);
        runFor(beyondTheTimeout());
        fleet.victims().forEach(FleetVictim::resume);
        runFor(1_000);
    }

    private static void dropConnections(Fleet fleet) throws IOException {
        startWriters(fleet);
        fleet.writers().forEach(writer -> writer.gateway.dropConnections());
        runFor(FleetFault.TIMEOUT_MILLIS);
    }

    /** The writes end with the cut, so that no later eviction hides one that is never resent. */
    private static void cutOffWriters(Fleet fleet) throws IOException {
        startWriters(fleet);
        fleet.victim(Role.MISS_WRITER).jvm.execute(Command.EXCUSE_WRITES.name());
        fleet.writers().forEach(writer -> writer.gateway.cut());
        runFor(FleetFault.CUT_MILLIS);
        for (var writer : fleet.writers()) {
            writer.jvm.execute(Command.END_OF_FAULT.name());
            writer.gateway.heal();
        }
        runFor(FleetApplication.EXCUSE.toMillis() - FleetFault.CUT_MILLIS);
    }

    private void pauseMajority(Fleet fleet, List<String> members) throws IOException {
        startWriters(fleet);
        members.forEach(pauses::pause);
        fleet.tellHealthy(Command.BURST);
        runFor(FleetFault.TIMEOUT_MILLIS - random.nextInt(1_500));
    }

    /** Pauses a member and one writer, cuts off the writer with {@code rollback}, and drops the connections of the reader. */
    private void overlap(Fleet fleet, String member) throws IOException {
        var paused = fleet.victim(Role.MISS_WRITER);
        var gateway = fleet.victim(Role.ROLLBACK_WRITER).gateway;
        var gatewayOfReader = fleet.victim(Role.READER).gateway;
        startWriters(fleet);
        inRandomOrder(() -> pauses.pause(member), paused::pause, gateway::cut, gatewayOfReader::dropConnections);
        runFor(beyondTheTimeout());
        inRandomOrder(pauses::resumeAll, paused::resume, gateway::heal);
    }

    private void inRandomOrder(Runnable... steps) {
        Collections.shuffle(Arrays.asList(steps), random);
        for (var step : steps) {
            step.run();
            runFor(random.nextInt(1, 700));
        }
    }

    private long beyondTheTimeout() {
        return FleetFault.TIMEOUT_MILLIS + random.nextInt(1_000, 2_500);
    }

    /** Each instance dies at about the time at which the evictions stop waiting for the previous one. */
    private void killInTurn(Fleet fleet) throws IOException {
        for (var victim : fleet.victims()) {
            victim.kill();
            fleet.tellHealthy(Command.BURST);
            runFor(random.nextInt(1_800, 2_400));
        }
    }

    /** The effect of a pause depends on the time of the last heartbeat, so there are several. */
    private void pauseBusy(FleetVictim victim) throws IOException {
        victim.write(Command.BE_BUSY);
        for (int i = 0; i < 3; i++) {
            runFor(random.nextInt(2_000, 2_500));
            pause(victim, 1_000);
        }
    }

    private void killBusy(FleetVictim victim) throws IOException {
        victim.write(Command.BE_BUSY);
        runFor(random.nextInt(3_000, 4_000));
        victim.kill();
        awaitEnd(victim);
    }

    private void pauseAllMembers(Fleet fleet) throws IOException {
        ALL.forEach(pauses::pause);
        fleet.tellHealthy(Command.PUBLISH);
        runFor(FleetFault.CLUSTER_DOWN_MILLIS);
        fleet.tellHealthy(Command.NOTE_HEAP);
    }

    private static void pause(FleetVictim victim, long millis) {
        victim.pause();
        runFor(millis);
        victim.resume();
    }

    /** Also lets the cluster notice the end, so that its costs do not count for the next fault. */
    private static void awaitEnd(FleetVictim victim) {
        await().atMost(TIMEOUT).until(() -> !victim.isAlive());
        runFor(FleetFault.HITS_RETURN_MILLIS);
    }

    // Justification: the length of a fault is an input of the test, so there is no condition to await.
    private static void runFor(long millis) {
        await().pollDelay(Duration.ofMillis(millis)).forever().until(() -> true);
    }

    private void healMembers() {
        pauses.resumeAll();
        ALL.stream().filter(id -> !cluster.isRunning(id)).forEach(cluster::start);
        cluster.awaitReady(Clusters.START_TIMEOUT);
    }
}
