package io.concord.raft.simulation;

import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Replaces disks and gives no command. Either all members lose their disks in turn, or one member gets a second process with a new
 * disk, and both of its processes come and go.
 */
final class NewDisks implements DiskChanges {
    private final SimulatedCluster cluster;
    private final Trouble trouble;
    private final Random random;
    private List<SimulatedMember> twins = List.of();
    private boolean over;

    NewDisks(SimulatedCluster cluster, Trouble trouble, Random random) {
        this.cluster = cluster;
        this.trouble = trouble;
        this.random = random;
    }

    @Override
    public void begin() {
        whenAllAreReady(random.nextInt(3) == 0 ? () -> replaceInTurn(0) : this::addTwin);
    }

    /** Leaves the old disk, the new disk, or both. */
    @Override
    public void end() {
        over = true;
        var retiring = random.nextInt(4);
        if (retiring < twins.size()) {
            cluster.retire(twins.get(retiring));
        }
    }

    /** Often splits the cluster during a replacement, so that each side has one of the two disks. */
    @Override
    public void changedVoters(SimulatedMember leader) {
        if (!over && !twins.isEmpty() && random.nextBoolean()) {
            var running = twins.get(twins.get(1).isUp() ? 1 : 0);
            twins.forEach(cluster::up);
            trouble.partition(Set.of(leader.name(), running.name()));
        }
    }

    private void replaceInTurn(int turn) {
        var member = cluster.members().get(turn % cluster.members().size());
        cluster.loseDisk(member);
        cluster.up(member);
        whenAllAreReady(() -> replaceInTurn(turn + 1));
    }

    private void addTwin() {
        var member = cluster.members().get(0);
        twins = List.of(member, cluster.addTwin(member));
        alternate(1);
    }

    private void alternate(int next) {
        if (over) {
            return;
        }
        if (random.nextInt(4) > 0) {
            twins.get(1 - next).losePower();
        }
        cluster.up(twins.get(next));
        cluster.connectAll();
        cluster.timeline().in(500 + random.nextLong(3_000), () -> alternate(1 - next));
    }

    private void whenAllAreReady(Runnable step) {
        if (over) {
            return;
        }
        if (cluster.members().stream().allMatch(SimulatedMember::isReady)) {
            step.run();
        } else {
            cluster.timeline().in(5, () -> whenAllAreReady(step));
        }
    }
}
