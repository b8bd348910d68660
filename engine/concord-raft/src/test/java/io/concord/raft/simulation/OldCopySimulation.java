package io.concord.raft.simulation;

import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Runs a schedule in which followers return from old copies of their disks. It has no {@link Trouble}, because an election before
 * such a follower hears its leader can lose writes.
 */
final class OldCopySimulation {
    private static final long WAIT_MILLIS_MAX = 20_000;

    private final Random random;
    private final SimulatedCluster cluster;

    private OldCopySimulation(long seed) {
        this.random = new Random(seed);
        this.cluster = new SimulatedCluster(
                random, Simulation.Plan.sound().replacingAutomatically(), leader -> {}, leader -> {});
    }

    static Simulation.Result run(long seed) {
        return new OldCopySimulation(seed).run();
    }

    private Simulation.Result run() {
        cluster.members().forEach(member -> member.start(true));
        cluster.connectAll();
        cluster.timeline().in(100, new Clients(cluster, random, true)::act);
        awaitRecovery();
        returnOnBadNetwork();
        awaitRecovery();
        returnBeforeElection();
        awaitRecovery();
        var ledger = cluster.ledger();
        return new Simulation.Result(ledger.answers(), ledger.snapshotsInstalled(), 0, ledger.falseAlarms());
    }

    /** Any number of followers return at once, even all of them. */
    private void returnOnBadNetwork() {
        var followers = followers();
        var victims = followers.subList(0, 1 + random.nextInt(followers.size()));
        var copies = victims.stream().map(victim -> victim.disk().copy()).toList();
        cluster.network().weather(random.nextDouble() * 0.05, random.nextDouble() * 0.3, 1 + random.nextLong(20));
        pass(random.nextLong(2_000));
        for (var i = 0; i < victims.size(); i++) {
            victims.get(i).loseDisk(copies.get(i));
            cluster.up(victims.get(i));
        }
    }

    /** A minority misses writes. Together with the old copy, it could elect a leader that lacks them. */
    private void returnBeforeElection() {
        cluster.network().weather(0, 0, 1);
        pass(1_000);
        var leader = cluster.leader();
        var followers = followers();
        var victim = followers.get(0);
        var copy = victim.disk().copy();
        var copiedIndex = Objects.requireNonNull(victim.status()).lastIndex();
        var minority = followers.stream()
                .skip(followers.size() / 2)
                .map(SimulatedMember::name)
                .toList();
        cluster.network().isolate(minority, cluster.names());
        var lostIndex = copiedIndex + 1 + random.nextInt(100);
        await("more writes", () -> victim.appliedIndex() >= lostIndex);
        victim.loseDisk(copy);
        pass(50);
        cluster.up(victim);
        await(
                "the old copy gives up its vote",
                () -> !Objects.requireNonNull(victim.status()).voter() || victim.appliedIndex() >= lostIndex);
        pass(random.nextLong(200));
        leader.losePower();
        cluster.network().heal();
        cluster.connectAll();
        pass(2_000);
        cluster.up(leader);
    }

    private List<SimulatedMember> followers() {
        var leader = cluster.leader();
        return cluster.members().stream()
                .filter(member -> !member.equals(leader))
                .toList();
    }

    private void awaitRecovery() {
        var index = cluster.ledger().mustSee() + 20;
        await(
                "all members vote and apply new writes",
                () -> cluster.members().stream().allMatch(member -> member.isReady() && member.appliedIndex() > index));
    }

    private void await(String expected, BooleanSupplier condition) {
        for (var millis = 0L; !condition.getAsBoolean(); millis++) {
            if (millis == WAIT_MILLIS_MAX) {
                throw new Ledger.Violation("expected: " + expected + "; found: "
                        + cluster.members().stream()
                                .map(SimulatedMember::status)
                                .toList());
            }
            pass(1);
        }
    }

    private void pass(long millis) {
        cluster.timeline().runUntil(cluster.timeline().now() + millis);
    }
}
