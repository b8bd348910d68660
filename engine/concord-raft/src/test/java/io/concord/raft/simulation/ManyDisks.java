package io.concord.raft.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/**
 * Starts several members at once with an empty disk or with one of their earlier disks, and does not wait for their readiness. No
 * disk is destroyed, so the cluster must recover when the disks with the votes return.
 */
final class ManyDisks implements DiskChanges {
    private static final int DISKS_PER_ID_MAX = 3;

    private final SimulatedCluster cluster;
    private final Trouble trouble;
    private final Random random;
    private final boolean withCommands;
    /** The disk of each id that a leader has named last. */
    private final Map<String, UUID> votingDisks = new HashMap<>();

    private long newestTerm;
    private boolean over;

    ManyDisks(SimulatedCluster cluster, Trouble trouble, Random random, boolean withCommands) {
        this.cluster = cluster;
        this.trouble = trouble;
        this.random = random;
        this.withCommands = withCommands;
    }

    /** Waits until all founders know the cluster. An empty founder among empty disks would found another, as at a first start. */
    @Override
    public void begin() {
        if (cluster.members().stream().allMatch(member -> member.appliedIndex() > 0)) {
            exchangeDisks();
            giveCommands();
        } else {
            later(5, this::begin);
        }
    }

    /** Leaves one process for each id: the one that had the vote last. */
    @Override
    public void end() {
        over = true;
        for (var id : cluster.ids()) {
            var processes = cluster.processesOf(id);
            processes.forEach(cluster::revive);
            if (processes.size() > 1) {
                processes.stream()
                        .filter(process -> !Objects.equals(process.incarnation(), votingDisks.get(id)))
                        .forEach(cluster::retire);
            }
        }
    }

    @Override
    public void elected(SimulatedMember leader) {
        noteVoters(leader);
    }

    /** Often interrupts the change: the leader loses power, or all disks return to a split cluster. */
    @Override
    public void changedVoters(SimulatedMember leader) {
        noteVoters(leader);
        switch (random.nextInt(6)) {
            case 0 -> later(random.nextLong(8), () -> trouble.down(leader, SimulatedMember::losePower));
            case 1, 2 -> later(0, () -> split(leader));
            case 3 -> later(random.nextLong(8), this::giveCommand);
            default -> {}
        }
    }

    private void noteVoters(SimulatedMember leader) {
        var status = Objects.requireNonNull(leader.status());
        if (status.term() >= newestTerm) {
            newestTerm = status.term();
            status.membership().voters().stream()
                    .filter(voter -> !status.membership().isVacant(voter.id()))
                    .forEach(voter -> votingDisks.put(voter.id(), Objects.requireNonNull(voter.incarnation())));
        }
    }

    private void split(SimulatedMember leader) {
        var side = new HashSet<>(Set.of(leader.name()));
        for (var id : cluster.ids()) {
            var processes = cluster.processesOf(id);
            processes.stream()
                    .filter(process -> processes.size() > 1 && process.isUp() && random.nextInt(4) > 0)
                    .forEach(process -> side.add(process.name()));
            processes.forEach(cluster::revive);
        }
        trouble.partition(side);
    }

    private void exchangeDisks() {
        var count = random.nextInt(3) == 0 ? 2 + random.nextInt(2) : 1;
        var before = cluster.members();
        // Without these repairs, few leaders last long enough to replace a disk.
        before.forEach(cluster::up);
        cluster.network().weather(0, 0, 3);
        for (var i = 0; i < count; i++) {
            exchangeDisk(anyOf(cluster.ids()));
        }
        cluster.connectAll();
        if (count > 1 || random.nextBoolean()) {
            later(500 + random.nextLong(2_500), () -> before.forEach(cluster::revive));
        }
        later(800 + random.nextLong(3_000), this::exchangeDisks);
    }

    private void exchangeDisk(String id) {
        var processes = cluster.processesOf(id);
        var isEmpty = processes.size() == 1 || (processes.size() < DISKS_PER_ID_MAX && random.nextBoolean());
        if (random.nextInt(5) > 0) {
            processes.forEach(cluster::retire);
        }
        cluster.revive(isEmpty ? cluster.addProcess(id) : anyOf(processes));
    }

    private void giveCommands() {
        giveCommand();
        later(random.nextLong(1_200), this::giveCommands);
    }

    private void giveCommand() {
        if (!withCommands) {
            return;
        }
        var id = anyOf(cluster.ids());
        var choice = random.nextInt(6);
        cluster.leader().post((replica, now) -> {
            if (over) {
                return;
            }
            switch (choice) {
                case 0 -> replica.handOver(now);
                case 1 -> replica.remove(id, now, outcome -> {});
                default -> replica.promote(id, now, outcome -> {});
            }
        });
    }

    private <T> T anyOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void later(long millis, Runnable step) {
        cluster.timeline().in(millis, () -> {
            if (!over) {
                step.run();
            }
        });
    }
}
