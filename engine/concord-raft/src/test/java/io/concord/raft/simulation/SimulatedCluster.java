package io.concord.raft.simulation;

import io.concord.raft.consensus.Membership;
import io.concord.raft.storage.FakeDisk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The members of one schedule, what they share, and which of them have lost their disks. */
final class SimulatedCluster {
    private final Random random;
    private final Simulation.Plan plan;
    private final Timeline timeline = new Timeline();
    private final Ledger ledger = new Ledger();
    private final Network network;
    private final SimulatedMember.World world;
    private final Map<String, SimulatedMember> members = new LinkedHashMap<>();
    private final Set<String> lost = new HashSet<>();
    private final Set<SimulatedMember> retired = new HashSet<>();

    SimulatedCluster(
            Random random,
            Simulation.Plan plan,
            Consumer<SimulatedMember> elected,
            Consumer<SimulatedMember> changedVoters) {
        this.random = random;
        this.plan = plan;
        this.network = new Network(
                timeline, random, (link, envelope) -> member(link.to()).receive(link.from(), envelope));
        var size = Math.max(
                plan.settings().autoReplace() ? 3 : 1, new int[] {1, 2, 3, 3, 3, 3, 3, 5, 5}[random.nextInt(9)]);
        var founders = new ArrayList<String>();
        for (var i = 1; i <= size; i++) {
            founders.add("n" + i);
        }
        this.world = new SimulatedMember.World(
                timeline,
                random,
                network,
                ledger,
                plan.settings(),
                List.copyOf(founders),
                plan.flaw(),
                plan.remembering(),
                plan.hosts(),
                elected,
                changedVoters);
        founders.forEach(id -> members.put(id, new SimulatedMember(world, id, id, newDisk())));
    }

    Timeline timeline() {
        return timeline;
    }

    Ledger ledger() {
        return ledger;
    }

    Network network() {
        return network;
    }

    List<SimulatedMember> members() {
        return members.values().stream()
                .filter(member -> !retired.contains(member))
                .toList();
    }

    List<String> ids() {
        return world.founders();
    }

    List<String> names() {
        return List.copyOf(members.keySet());
    }

    SimulatedMember member(String id) {
        return Objects.requireNonNull(members.get(id));
    }

    SimulatedMember leader() {
        return leaderOf(List.copyOf(members.values()));
    }

    /** Returns a random one of the members that believe they lead; any member if there is none. */
    SimulatedMember leaderOf(List<SimulatedMember> up) {
        var leaders = up.stream()
                .filter(member -> member.status() != null && member.status().leads())
                .toList();
        var from = leaders.isEmpty() ? up : leaders;
        return from.get(random.nextInt(from.size()));
    }

    void up(SimulatedMember member) {
        if (!member.isUp() && !retired.contains(member)) {
            member.disk().heal();
            // A member that lost its disk may still be told to found the cluster: the worst mistake that an operator
            // can make.
            member.start(lost.contains(member.id()) && random.nextBoolean());
            connectAll();
        }
    }

    /** Adds a second process with the id of a member and an empty disk, and does not start it. */
    SimulatedMember addTwin(SimulatedMember of) {
        var twin = addProcess(of.id());
        lost.add(of.id());
        return twin;
    }

    /** Like {@link #addTwin}, but the process is never told to found a cluster. */
    SimulatedMember addProcess(String id) {
        var process = new SimulatedMember(world, id, id + "-" + members.size(), newDisk());
        members.put(process.name(), process);
        ledger.gotOtherDisk(id);
        return process;
    }

    /** Includes the retired processes. */
    List<SimulatedMember> processesOf(String id) {
        return members.values().stream()
                .filter(member -> member.id().equals(id))
                .toList();
    }

    void revive(SimulatedMember process) {
        retired.remove(process);
        up(process);
    }

    /** Stops a process until {@link #revive}. */
    void retire(SimulatedMember process) {
        process.kill();
        retired.add(process);
    }

    void loseDisk(SimulatedMember victim) {
        victim.loseDisk(newDisk());
        lost.add(victim.id());
    }

    /** Returns whether a member has a new disk that the membership does not know yet. */
    boolean lacksDisk(Membership membership) {
        lost.removeIf(member -> membership.counts(member, incarnationOf(member)));
        return !lost.isEmpty();
    }

    /** Tells each member after a while which others are up and not cut off. */
    void connectAll() {
        timeline.in(
                random.nextLong(300),
                () -> members.values().forEach(member -> {
                    var processes = new LinkedHashMap<String, String>();
                    for (var other : members.values()) {
                        if (other.isUp()
                                && !network.isCut(other.name(), member.name())
                                && !other.id().equals(member.id())) {
                            processes.put(other.name(), other.id());
                        }
                    }
                    member.connected(processes);
                }));
    }

    private @Nullable UUID incarnationOf(String id) {
        return member(id).incarnation();
    }

    private FakeDisk newDisk() {
        var disk = new FakeDisk();
        plan.diskFlaw().accept(disk);
        return disk;
    }
}
