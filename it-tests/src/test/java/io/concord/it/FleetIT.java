package io.concord.it;

import static io.concord.it.ChaosCluster.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.FreePorts;
import io.concord.it.fleet.Cost;
import io.concord.it.fleet.FleetApplication;
import io.concord.it.fleet.FleetApplication.Command;
import io.concord.it.versions.VersionCall;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Twenty Spring instances cache the rows of a real database, while some of them and the members fail in a random order. */
@Tag("long")
@Tag("random")
class FleetIT {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final boolean IS_RELEASED = Boolean.getBoolean("fleet.released");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Random random = new Random(SEED);
    private final LocalCluster cluster = IS_RELEASED ? releasedCluster() : Clusters.of(ALL.size(), "fleet");
    private final Pauses pauses = new Pauses(cluster);
    private final List<String> violations = new ArrayList<>();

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

                for (var fault : faults()) {
                    long began = System.nanoTime();
                    strike(fault, fleet);
                    healMembers();
                    fleet.recover();
                    judge(fault, began, fleet.takeCosts());
                }

                violations.addAll(fleet.history().staleReads());
                assertThat(violations).as("-Drandom.seed=%d", SEED).isEmpty();
                assertThat(fleet.history().count(VersionCall.Kind.WRITTEN)).isPositive();
            }
        }
    }

    /** The first calls load classes and values, so their costs do not count. */
    private static void warmUp(Fleet fleet) throws IOException {
        fleet.recover();
        fleet.tellHealthy(Command.WRITE);
        fleet.tellHealthy(Command.BURST);
        fleet.recover();
        fleet.takeCosts();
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
                victim.send(Command.DIE_IN_COMMIT.name());
                awaitEnd(victim);
            }
            case LEADER_KILLED_WHILE_READER_STOPS -> {
                cluster.kill(leader);
                victim.process().getOutputStream().close();
                awaitEnd(victim);
                assertThat(victim.process().exitValue())
                        .as("exit code of an orderly stop")
                        .isZero();
            }
            case LEADER_PAUSED -> {
                pauses.pause(leader);
                await().atMost(TIMEOUT).until(() -> followers.contains(Clusters.leader(cluster, followers, TIMEOUT)));
                fleet.recover();
            }
            case FOLLOWER_PAUSED -> {
                pauses.pause(followers.get(random.nextInt(followers.size())));
                runFor(random.nextInt(3_000, 6_000));
            }
            case CLUSTER_DOWN -> pauseAllMembers(fleet);
        }
    }

    /** Each instance dies at about the time at which the evictions stop waiting for the previous one. */
    private void killInTurn(Fleet fleet) throws IOException {
        for (var victim : fleet.victims()) {
            victim.close();
            fleet.tellHealthy(Command.BURST);
            runFor(random.nextInt(1_800, 2_400));
        }
    }

    /** The effect of a pause depends on the time of the last heartbeat, so there are several. */
    private void pauseBusy(OtherJvm victim) throws IOException {
        victim.execute(Command.BE_BUSY.name());
        for (int i = 0; i < 3; i++) {
            runFor(random.nextInt(2_000, 2_500));
            pause(victim, 1_000);
        }
    }

    private void killBusy(OtherJvm victim) throws IOException {
        victim.execute(Command.BE_BUSY.name());
        runFor(random.nextInt(3_000, 4_000));
        victim.close();
        awaitEnd(victim);
    }

    private void pauseAllMembers(Fleet fleet) throws IOException {
        ALL.forEach(pauses::pause);
        fleet.tellHealthy(Command.PUBLISH);
        runFor(FleetFault.TIMEOUT_MILLIS * 5 / 2);
        fleet.tellHealthy(Command.NOTE_HEAP);
    }

    private static void pause(OtherJvm victim, long millis) {
        Pauses.signal("-STOP", victim.process().pid());
        runFor(millis);
        Pauses.signal("-CONT", victim.process().pid());
    }

    /** Also lets the cluster notice the end, so that its costs do not count for the next fault. */
    private static void awaitEnd(OtherJvm victim) {
        await().atMost(TIMEOUT).until(() -> !victim.process().isAlive());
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

    /** Prints the times in the unit of the calls, which shows the fault behind a stale read. */
    private void judge(FleetFault fault, long beganNanos, Map<Cost, Long> costs) {
        System.out.printf("%s from %d to %d: %s%n", fault, beganNanos, System.nanoTime(), costs);
        costs.forEach((cost, value) -> {
            if (value > fault.limit(cost)) {
                violations.add("%s: %s is %d; the limit is %d".formatted(fault, cost, value, fault.limit(cost)));
            }
        });
    }
}
