package io.concord.benchmarks.comparison;

import io.concord.benchmarks.comparison.Application.Work;
import java.util.ArrayList;
import java.util.List;
import org.springframework.cache.caffeine.CaffeineCacheManager;

/** Compares a method with {@code @Cacheable} on Concord, Redis, Hazelcast and Caffeine: calls a second, and stale answers. */
public final class CacheComparison {
    private record Workload(String title, Work work, int callers) {}

    private static final List<Workload> WORKLOADS = List.of(
            new Workload("hits", Work.HITS, 16),
            new Workload("hits, 1 caller", Work.HITS, 1),
            new Workload("hits, `key = \"#id\"`", Work.HITS_BY_EXPRESSION, 16),
            new Workload("hits beside a writer's transactions", Work.HITS_BESIDE_WRITER, 17),
            new Workload("1 call in 1,000 changes a row", Work.RARE_CHANGES, 16),
            new Workload("1 in 100 changes a popular row", Work.POPULAR_CHANGES, 16),
            new Workload("misses", Work.MISSES, 16),
            new Workload("misses, 1 caller", Work.MISSES, 1));

    private CacheComparison() {}

    public static void main(String[] arguments) {
        Machine.run(machine -> run(new Servers(machine), new Turns()));
    }

    private static void run(Servers servers, Turns turns) throws Exception {
        var redis = servers.redis();
        var hazelcast = servers.hazelcast();
        var concord = servers.concord();
        var shared = List.of(
                Application.ordinary("Concord, `local`", () -> CacheManagers.concordLocal(concord)),
                new Application("Concord, `coherent`", () -> CacheManagers.concord(concord, "coherent")),
                new Application("Concord, no near cache", () -> CacheManagers.concord(concord, "off")),
                Application.ordinary("Redis", () -> CacheManagers.redis(redis)),
                new Application("Hazelcast", () -> CacheManagers.hazelcast(hazelcast, false)),
                new Application("Hazelcast, near cache", () -> CacheManagers.hazelcast(hazelcast, true)));
        // Caffeine shares nothing between the instances. It only shows the limit for hits.
        var all = new ArrayList<>(shared);
        all.add(Application.ordinary("Caffeine", () -> new CaffeineCacheManager()));
        System.err.println("Filling the caches ...");
        for (var application : all) {
            application.fill(turns);
        }
        var table =
                new Table("calls a second", all.stream().map(Application::name).toList());
        turns.measure(WORKLOADS, workload -> trials(workload, workload.work().onlyHits() ? all : shared), table);
        table.print();
        System.out.println(
                "With `local` and with Caffeine, each instance runs the method itself. The others share its result.");
    }

    private static List<Trial> trials(Workload workload, List<Application> applications) {
        return applications.stream()
                .<Trial>map(application -> new CacheTrial(
                        workload.title(),
                        application.name(),
                        workload.callers(),
                        caller -> application.call(workload.work(), caller)))
                .toList();
    }
}
