package io.concord.benchmarks.comparison;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The instances and servers of one product. */
final class Fleet {
    private static final String CONSTANT_KEY = "constant";
    private static final Duration HIT_TIMEOUT = Duration.ofMinutes(2);

    final String product;
    final Cluster servers;
    private final Supplier<FleetInstance> newInstance;
    private final List<FleetInstance> instances = new ArrayList<>();

    /** The keys that are loaded and not evicted yet, by the number of their holders. */
    private final Map<Integer, Queue<String>> loaded = new HashMap<>();

    private long nextKey;

    Fleet(String product, Cluster servers, Supplier<FleetInstance> newInstance) {
        this.product = product;
        this.servers = servers;
        this.newInstance = newInstance;
    }

    void growTo(int size) {
        while (instances.size() < size) {
            var added = newInstance.get();
            instances.add(added);
            awaitHit(added);
        }
    }

    /** Keeps the instances subscribed. An instance without a lease would cost Concord nothing. */
    void awaitHits() {
        for (var instance : instances) {
            awaitHit(instance);
        }
    }

    private void awaitHit(FleetInstance instance) {
        await("a hit in an instance of " + product + "; if it times out, lower benchmark.instances")
                .atMost(HIT_TIMEOUT)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> {
                    boolean holds = instance.holds(CONSTANT_KEY);
                    if (!holds) {
                        instance.load(List.of(CONSTANT_KEY));
                    }
                    return holds;
                });
    }

    /** Returns this many keys that the first instances hold. The caller removes each key that it evicts. */
    Queue<String> keysHeldBy(int holders, int count) {
        var keys = loaded.computeIfAbsent(holders, first -> new ConcurrentLinkedQueue<>());
        var added = Stream.generate(() -> "key-" + nextKey++)
                .limit(count - keys.size())
                .toList();
        if (!added.isEmpty()) {
            reader().create(added);
            instances.subList(0, holders).forEach(holder -> holder.load(added));
            keys.addAll(added);
        }
        return keys;
    }

    /** Returns the first instance, which never evicts. */
    FleetInstance reader() {
        return instances.get(0);
    }

    FleetInstance anyWriter() {
        return instances.get(ThreadLocalRandom.current().nextInt(1, instances.size()));
    }
}
