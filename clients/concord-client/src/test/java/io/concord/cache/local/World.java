package io.concord.cache.local;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The time, the network and the planted bug of one schedule. All events run on one thread. Times are in milliseconds. */
public final class World {
    final Random random;
    long now;

    /** The share of messages that are lost. Three times as many are late. */
    double trouble;

    private final Bug planted;
    private final TreeMap<Long, List<Runnable>> events = new TreeMap<>();

    public World(long seed, Bug planted) {
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.planted = planted;
    }

    boolean has(Bug bug) {
        return planted == bug;
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    void after(long millis, Runnable task) {
        events.computeIfAbsent(now + Math.max(0, millis), due -> new ArrayList<>())
                .add(task);
    }

    void every(long millis, Runnable task) {
        after(millis, task);
        after(millis, () -> every(millis, task));
    }

    void send(Runnable arrival) {
        if (random.nextDouble() >= trouble) {
            after(1 + random.nextInt(random.nextDouble() < 3 * trouble ? 900 : 5), arrival);
        }
    }

    void run(long millis) {
        long end = now + millis;
        while (events.firstKey() <= end) {
            now = events.firstKey();
            events.pollFirstEntry().getValue().forEach(Runnable::run);
        }
        now = end;
    }
}
