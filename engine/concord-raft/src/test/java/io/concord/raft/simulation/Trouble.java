package io.concord.raft.simulation;

import io.concord.raft.replica.Replica;
import io.concord.raft.replica.ReplicaStatus;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Causes random faults and mistakes of operators, until {@link #end}. */
final class Trouble {
    private final SimulatedCluster cluster;
    private final Random random;
    private final Timeline timeline;
    private final Network network;
    private final boolean withOperator;
    private boolean over;

    /** @param withOperator whether disks are replaced and members are changed by commands */
    Trouble(SimulatedCluster cluster, Random random, boolean withOperator) {
        this.withOperator = withOperator;
        this.cluster = cluster;
        this.random = random;
        this.timeline = cluster.timeline();
        this.network = cluster.network();
    }

    /** Causes no more faults. The caller repairs what is broken. */
    void end() {
        over = true;
    }

    /** Causes one fault and schedules the next. */
    void cause() {
        if (over) {
            return;
        }
        var victim = cluster.members().get(random.nextInt(cluster.members().size()));
        switch (random.nextInt(withOperator ? 21 : 16)) {
            case 0 -> network.weather(random.nextDouble() * 0.3, random.nextDouble() * 0.3, 1 + random.nextLong(60));
            case 1 -> network.weather(0, 0, 3);
            case 2, 3 -> down(victim, SimulatedMember::kill);
            case 4, 5 -> down(victim, SimulatedMember::losePower);
            case 6 -> cluster.members().forEach(member -> down(member, SimulatedMember::losePower));
            case 7 -> victim.pause(50 + random.nextLong(2_000));
            case 8 -> cluster.leader().pause(50 + random.nextLong(2_000));
            case 9 -> partition(Set.of(cluster.leader().name()));
            case 10 -> partition(Set.of(victim.name()));
            case 11 -> oneWay(victim);
            case 12 -> victim.disk().failAfter(random.nextInt(40));
            case 13 -> down(cluster.leader(), SimulatedMember::kill);
            case 14 -> down(cluster.leader(), SimulatedMember::losePower);
            case 15 -> network.weather(random.nextDouble() * 0.6, 0, 1 + random.nextLong(20));
            case 16, 17 -> wipe(victim);
            case 18, 19 -> changeTwice();
            default -> moveLeadershipOrMembership();
        }
        // A leader replaces a disk only after it has led for a while.
        timeline.in(50 + random.nextLong(withOperator ? 500 : 2_500), this::cause);
    }

    /** Often disturbs a newly elected leader, because that is when it is most vulnerable. */
    void elected(SimulatedMember leader) {
        if (!over && random.nextInt(3) == 0) {
            timeline.in(random.nextLong(25), () -> {
                if (random.nextBoolean()) {
                    down(leader, random.nextBoolean() ? SimulatedMember::kill : SimulatedMember::losePower);
                } else {
                    partition(Set.of(leader.name()));
                }
            });
        }
    }

    void down(SimulatedMember victim, Consumer<SimulatedMember> how) {
        if (victim.isUp()) {
            how.accept(victim);
            cluster.connectAll();
            timeline.in(20 + random.nextLong(1_500), () -> cluster.up(victim));
        }
    }

    /**
     * Replaces a disk by an empty one, but only if all other members are complete. Otherwise acknowledged writes could get lost.
     */
    private void wipe(SimulatedMember victim) {
        var status = cluster.leader().status();
        if (cluster.members().size() >= 3 && status != null && status.leads() && isComplete(status)) {
            cluster.loseDisk(victim);
            cluster.connectAll();
            timeline.in(20 + random.nextLong(500), () -> cluster.up(victim));
        }
    }

    /** Returns whether all members are up and follow one leader, whose membership has the disks of all. */
    private boolean isComplete(ReplicaStatus status) {
        return status.commitIndex() == status.lastIndex()
                && cluster.members().stream().allMatch(member -> follows(member, status))
                && status.membership().voters().size() == cluster.members().size()
                && cluster.members().stream()
                        .allMatch(member -> member.isUp()
                                && member.incarnation() != null
                                && status.membership().counts(member.id(), member.incarnation())
                                && status.membership().voters().stream()
                                        .allMatch(voter -> voter.incarnation() != null));
    }

    private static boolean follows(SimulatedMember member, ReplicaStatus leader) {
        var status = member.status();
        return status != null && status.term() == leader.term() && Objects.equals(status.leader(), leader.leader());
    }

    /**
     * Removes a member, unless a member with a new disk still lacks its vote. That could leave too few voters for good, so
     * operators must not do it.
     */
    private void remove(Replica replica, String id, long now) {
        if (!cluster.lacksDisk(replica.status().membership())) {
            replica.remove(id, now, outcome -> {});
        }
    }

    void partition(Set<String> group) {
        network.isolate(group, cluster.names());
        cluster.connectAll();
        timeline.in(100 + random.nextLong(2_000), () -> {
            network.heal();
            cluster.connectAll();
        });
    }

    /** Cuts all links to the victim, or all links from it, without the transport noticing. */
    private void oneWay(SimulatedMember victim) {
        var deaf = random.nextBoolean();
        for (var other : cluster.names()) {
            if (!other.equals(victim.name())) {
                network.cut(deaf ? other : victim.name(), deaf ? victim.name() : other);
            }
        }
        timeline.in(100 + random.nextLong(2_000), network::heal);
    }

    private void moveLeadershipOrMembership() {
        var leader = cluster.leader();
        var ids = cluster.names();
        var other = ids.get(random.nextInt(ids.size()));
        switch (random.nextInt(4)) {
            case 0 -> leader.post((replica, now) -> replica.handOver(now));
            case 1 -> leader.post((replica, now) -> remove(replica, other, now));
            case 2 -> leader.post((replica, now) -> replica.promote(other, now, outcome -> {}));
            default ->
                cluster.members()
                        .forEach(member -> member.post((replica, now) -> replica.snapshot(new CompletableFuture<>())));
        }
    }

    /** Two operators change the membership at the same time. Only one of them may succeed. */
    private void changeTwice() {
        var leader = cluster.leader();
        var ids = cluster.names();
        var first = ids.get(random.nextInt(ids.size()));
        var second = ids.get(random.nextInt(ids.size()));
        var add = random.nextBoolean();
        leader.post((replica, now) -> {
            if (add) {
                replica.promote(first, now, outcome -> {});
                replica.promote(second, now, outcome -> {});
            } else {
                remove(replica, first, now);
                remove(replica, second, now);
            }
        });
    }
}
