package io.concord.benchmarks.comparison;

import java.time.Duration;
import java.time.Instant;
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

    void growTo(int size) throws InterruptedException {
        while (instances.size() < size) {
            var added = newInstance.get();
            instances.add(added);
            awaitHit(added);
        }
    }

    /** Keeps the instances subscribed. An instance without a lease would cost Concord nothing. */
    void awaitHits() throws InterruptedException {
        for (var instance : instances) {
            awaitHit(instance);
        }
    }

    private void awaitHit(FleetInstance instance) throws InterruptedException {
        var deadline = Instant.now().plus(HIT_TIMEOUT);
        while (!instance.holds(CONSTANT_KEY)) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("an instance of " + product + " has had no hit for "
                        + HIT_TIMEOUT.toSeconds() + " s; lower benchmark.instances");
            }
            instance.load(List.of(CONSTANT_KEY));
            Thread.sleep(5);
        }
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
