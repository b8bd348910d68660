package io.concord.benchmarks.comparison;

import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.springframework.util.Assert;

/** Runs one part of {@code benchmarks/compare large}. The README of this module has the method. */
public final class LargeComparison {
    private static final int CLUSTER_SNAPSHOTS = 3;

    private final Machine machine;
    private final LargeSize size;
    private final Figures figures;

    private LargeComparison(Machine machine, String defaultGigabytes) {
        this.machine = machine;
        this.size = LargeSize.configured(defaultGigabytes);
        this.figures = new Figures(new Table(size.title(), List.of("Concord")), "Concord");
    }

    public static void main(String[] arguments) {
        Machine.run(machine -> {
            System.err.println("The logs stay in " + machine.keptLogs());
            // The first command after a build creates a class archive, which must not count as a snapshot.
            machine.start("version", new ProcessBuilder("bin/concord", "--version"))
                    .process()
                    .waitFor();
            var part = System.getProperty("benchmark.part", "costs");
            switch (part) {
                case "costs", "disk", "memory" -> new LargeComparison(machine, "3").costs(part);
                case "server" -> new LargeComparison(machine, "10").server();
                case "cluster" -> new LargeComparison(machine, "2").cluster();
                default ->
                    throw new IllegalArgumentException(
                            "benchmark.part is '" + part + "'; use costs, disk, memory, server or cluster");
            }
        });
    }

    private void costs(String part) throws Exception {
        int cacheHeap = Integer.getInteger("benchmark.cache-heap-megabytes", 1_024);
        var products = List.of("Concord", "Redis");
        var results = new Table(size.title(), products);
        var details = new Table("details", products);
        var concord = new LargeCosts(size, new Figures(results, "Concord"), new Figures(details, "Concord"));
        var redis = new LargeCosts(size, new Figures(results, "Redis"), new Figures(details, "Redis"));
        if (!part.equals("memory")) {
            concord.measureDisk(LargeConcord.single(machine, size.heapMegabytes()));
            redis.measureDisk(new LargeRedis(machine, size.heapMegabytes()));
        }
        if (!part.equals("disk")) {
            concord.measureMemory(LargeConcord.single(machine, cacheHeap), cacheHeap);
            redis.measureMemory(new LargeRedis(machine, cacheHeap), cacheHeap);
        }
        results.print();
        details.print();
    }

    private void server() throws Exception {
        var data = size.dataset();
        var first = LargeConcord.single(machine, size.heapMegabytes());
        var puts = fillAndOverwrite(first, data);
        first.kill();

        var restarted = first.restart();
        figures.time("start after a kill", restarted::awaitReady);
        figures.time("verify every entry", () -> data.verify(restarted.connect()));
        figures.put("MB of heap in use", restarted.liveBytes() / 1e6);
        var backup = machine.path("backup");
        figures.time("back up", () -> restarted.backUp(backup));
        figures.put("MB of the backup", Files.size(backup) / 1e6);
        restarted.destroy();

        var second = LargeConcord.single(machine, size.heapMegabytes());
        figures.time("restore", () -> second.concord("backup", "restore", backup.toString()));
        figures.time("verify every restored entry", () -> data.verify(second.connect()));
        figures.table().print();
        puts.requireNoFailure();
    }

    private SteadyPuts.Result fillAndOverwrite(LargeConcord server, Dataset data) throws Exception {
        var diskBytes = new AtomicLong();
        var timer = Executors.newSingleThreadScheduledExecutor();
        var sampling = timer.scheduleWithFixedDelay(
                () -> diskBytes.accumulateAndGet(server.usage.diskBytes(server.data), Math::max),
                0,
                200,
                TimeUnit.MILLISECONDS);
        var writer = server.writer();
        figures.time("fill", () -> data.fill(writer));
        var puts = SteadyPuts.during(data, writer, () -> {
            for (var name : List.of("first", "second")) {
                SteadyPuts.letRun();
                server.child.await(LargeServer.TIMEOUT, () -> !server.isWritingSnapshot());
                figures.time("write the " + name + " snapshot", server::snapshot);
            }
            server.settle();
        });
        sampling.cancel(false);
        timer.shutdown();
        figures.put("steady puts", puts.text());
        figures.put("MB of the snapshot", server.newestSnapshot().length() / 1e6);
        figures.put("most MB on disk", diskBytes.get() / 1e6);
        return puts;
    }

    private void cluster() throws Exception {
        var data = size.dataset();
        var members = LargeConcord.cluster(machine, Servers.MEMBERS, size.heapMegabytes());
        var founder = withRole("leader", members.stream());
        var store = founder.connect(members, "default");
        long firstTerm = term(members);
        figures.time("fill", () -> data.fill(store::putAsync));
        for (var member : members) {
            member.awaitReady();
        }
        long term = term(members);
        figures.put("elections during the fill", Long.toString(term - firstTerm));

        var steady = SteadyPuts.during(data, store::putAsync, () -> requestSnapshots(members));
        figures.put("steady puts", steady.text());
        figures.put("elections during the steady puts", Long.toString(term(members) - term));
        var follower = withRole("follower", members.stream().filter(member -> !member.equals(founder)));
        var catchingUp = SteadyPuts.during(
                data, store::putAsync, () -> members.set(members.indexOf(follower), replaceDisk(follower)));
        figures.put("steady puts while a follower catches up", catchingUp.text());
        long elections = term(members) - term;
        figures.put("elections since the fill", Long.toString(elections));
        figures.time("verify every entry", () -> data.verify(store));
        figures.table().print();

        steady.requireNoFailure();
        catchingUp.requireNoFailure();
        Assert.state(elections == 0, "the cluster had an election");
        for (var member : members) {
            Assert.state(member.entries() == data.entries(), "a member lacks entries");
            Assert.state(member.metric("concord_state_mismatch") == 0, "the states of the members differ");
            Assert.state(member.metric("concord_raft_reachable_voters") == members.size(), "a voter is missing");
        }
    }

    /** Spreads the snapshots of all members evenly over the configured minutes. */
    private void requestSnapshots(List<LargeConcord> members) throws Exception {
        int count = CLUSTER_SNAPSHOTS * members.size();
        long intervalNanos = (long) (Double.parseDouble(System.getProperty("benchmark.minutes", "10")) * 60e9 / count);
        long begun = System.nanoTime();
        for (int i = 1; i <= count; i++) {
            figures.time("write snapshot " + i, members.get(i % members.size())::snapshot);
            TimeUnit.NANOSECONDS.sleep(begun + i * intervalNanos - System.nanoTime());
        }
    }

    private LargeConcord replaceDisk(LargeConcord follower) throws Exception {
        follower.destroy();
        var empty = follower.restart();
        figures.time("start, catch up and vote again", () -> {
            empty.awaitReady();
            empty.child.await(() -> !empty.hasRole("learner"));
        });
        figures.put("snapshots that the follower received", empty.metric("concord_snapshots_installed_total"));
        return empty;
    }

    private static LargeConcord withRole(String role, Stream<LargeConcord> members) {
        return members.filter(member -> member.hasRole(role))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the cluster has no " + role));
    }

    private static long term(List<LargeConcord> members) {
        return members.stream()
                .mapToLong(member -> (long) member.metric("concord_raft_term"))
                .max()
                .orElseThrow();
    }
}
