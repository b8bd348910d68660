package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Runs generated calls on the pooled threads of two instances, one call after the other. Each read must return the current row, and must
 * be a hit if the instance has loaded or put that row. Only a put that can be a slow load may be lost, as {@code direct-puts.md} says.
 */
final class History implements AutoCloseable {
    private static final int THREADS = 6;
    private static final int KEYS = 3;

    private final Table table;
    private final List<CacheUnderTest> instances;
    private final long seed;
    private final Random random;
    private final Threads threads = new Threads(THREADS);
    private final List<String> calls = new ArrayList<>();
    private final Set<Place> cached = new HashSet<>();
    private final Map<Caller, SinceMiss> misses = new HashMap<>();

    private record Place(int instance, String key) {}

    /** A thread of one instance, and the key that it uses. */
    private record Caller(int thread, String key) {
        Place place() {
            return new Place(thread % 2, key);
        }
    }

    /** The changes of a key after a miss that no put has followed. */
    private enum SinceMiss {
        NOTHING,
        PUT_OF_OWN_INSTANCE,
        REMOVAL
    }

    History(Table table, CacheUnderTest first, CacheUnderTest second, long seed) {
        this.table = table;
        this.instances = List.of(first, second);
        this.seed = seed;
        this.random = new Random(seed);
    }

    void run(int count) {
        for (int call = 0; call < count; call++) {
            var caller = new Caller(random.nextInt(THREADS), seed + "-" + random.nextInt(KEYS));
            switch (random.nextInt(10)) {
                case 0 -> evict(caller);
                case 1, 2 -> put(caller);
                case 3 -> readDuringChange(caller);
                case 4, 5 -> look(caller);
                default -> read(caller);
            }
        }
    }

    private CacheUnderTest cacheOf(Caller caller) {
        return instances.get(caller.place().instance());
    }

    private void evict(Caller caller) {
        calls.add(caller + " evicts");
        table.change(caller.key());
        threads.run(caller.thread(), () -> cacheOf(caller).evict(caller.key()));
        misses.remove(caller);
        changed(caller, false);
    }

    private void put(Caller caller) {
        calls.add(caller + " puts");
        var row = table.change(caller.key());
        threads.run(caller.thread(), () -> cacheOf(caller).put(caller.key(), row));
        changed(caller, takeMiss(caller));
    }

    /** Returns whether the caller's put must be stored. */
    private boolean takeMiss(Caller caller) {
        var since = misses.remove(caller);
        return since == null || since == SinceMiss.NOTHING;
    }

    private void changed(Caller caller, boolean isStored) {
        cached.removeIf(place -> place.key().equals(caller.key()));
        stored(caller, isStored);
    }

    private void stored(Caller caller, boolean isStored) {
        if (isStored) {
            cached.add(caller.place());
        }
        misses.replaceAll((other, since) -> {
            if (!other.key().equals(caller.key()) || since == SinceMiss.REMOVAL) {
                return since;
            }
            return isStored && other.place().equals(caller.place()) ? SinceMiss.PUT_OF_OWN_INSTANCE : SinceMiss.REMOVAL;
        });
    }

    private void read(Caller caller) {
        calls.add(caller + " reads");
        int loads = table.loads();
        var value = threads.call(caller.thread(), () -> cacheOf(caller).read(caller.key()));
        assertThat(value).as(this::toString).isEqualTo(table.row(caller.key()));
        boolean isHit = table.loads() == loads;
        found(caller, isHit);
        if (!isHit) {
            stored(caller, takeMiss(caller));
        }
    }

    /** Reads without loading, if the adapter can. */
    private void look(Caller caller) {
        if (cacheOf(caller) instanceof DirectPutCache cache) {
            calls.add(caller + " looks");
            boolean isHit = threads.call(caller.thread(), () -> {
                var value = cache.get(caller.key());
                assertThat(value).as(this::toString).isIn(null, table.row(caller.key()));
                return value != null;
            });
            found(caller, isHit);
            if (!isHit) {
                misses.putIfAbsent(caller, SinceMiss.NOTHING);
            }
        }
    }

    private void found(Caller caller, boolean isHit) {
        assertThat(isHit || !cached.contains(caller.place()))
                .as(() -> "a needless miss at the end of " + this)
                .isTrue();
        misses.replace(caller, SinceMiss.PUT_OF_OWN_INSTANCE, SinceMiss.NOTHING);
    }

    /** Another thread changes the key during the load. The reader may get the older row, but no later caller. */
    private void readDuringChange(Caller reader) {
        evict(reader);
        var writer = new Caller((reader.thread() + 1 + random.nextInt(THREADS - 1)) % THREADS, reader.key());
        boolean puts = random.nextBoolean();
        calls.add(reader + " loads during the next call");
        table.duringNextLoad(puts ? () -> put(writer) : () -> evict(writer));
        threads.run(reader.thread(), () -> cacheOf(reader).read(reader.key()));
        if (cacheOf(reader) instanceof DirectPutCache) {
            changed(reader, false);
        }
    }

    @Override
    public String toString() {
        return "the history of seed " + seed + ":\n" + String.join("\n", calls);
    }

    @Override
    public void close() {
        threads.close();
    }
}
