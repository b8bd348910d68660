package io.concord.benchmarks;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.concord.core.command.Command;
import io.concord.core.command.LeasePermissions;
import io.concord.core.command.Origin;
import io.concord.core.model.Author;
import io.concord.core.model.EntryName;
import io.concord.core.model.Evictable;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.state.Keyspace;
import io.concord.server.service.cache.CacheUse;
import io.concord.server.service.cache.EvictionPolicy;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Compares the hit rate of the real state machine and eviction policy with LRU and Caffeine. */
public final class HitRateBenchmark {
    private static final int REQUESTS = 200_000;
    private static final int KEYS = 50_000;

    private HitRateBenchmark() {}

    public static void main(String[] arguments) {
        var random = new Random(1);
        IntUnaryOperator zipf = i -> (int) Math.pow(KEYS, random.nextDouble());
        System.out.println("trace       size  Concord      LRU Caffeine");
        compare("Zipf", zipf);
        compare("scans", i -> i % 25_000 < 5_000 ? -i : zipf.applyAsInt(i));
        compare("changing", i -> zipf.applyAsInt(i) + i / 40_000 * KEYS);
        compare("recent", i -> i / 4 - zipf.applyAsInt(i));
    }

    private static void compare(String name, IntUnaryOperator keyAt) {
        var trace = IntStream.range(0, REQUESTS).map(keyAt).toArray();
        for (int size : new int[] {500, 5_000}) {
            System.out.printf(Locale.ROOT, "%-10s %5d", name, size);
            var caffeine = Caffeine.newBuilder()
                    .maximumSize(size)
                    .executor(Runnable::run)
                    .build()
                    .asMap();
            for (var cache :
                    List.<IntPredicate>of(new Store(size), lru(size), key -> caffeine.putIfAbsent(key, key) != null)) {
                System.out.printf(
                        Locale.ROOT,
                        " %8.1f",
                        100.0 * Arrays.stream(trace).filter(cache).count() / REQUESTS);
            }
            System.out.println();
        }
    }

    private static IntPredicate lru(int size) {
        var keys = new LinkedHashSet<Integer>();
        return key -> {
            boolean isHit = keys.remove(key);
            keys.add(key);
            if (keys.size() > size) {
                keys.remove(keys.iterator().next());
            }
            return isHit;
        };
    }

    /** A leader without a log. It evicts after every write, so the cache is never larger than the others. */
    private static final class Store implements IntPredicate {
        private static final Namespace CACHE = new Namespace("cache");
        private static final Value VALUE = Value.of(new byte[1], "text/plain");

        private final Keyspace keyspace = new Keyspace();
        private final CacheUse use = new CacheUse(keyspace::view);
        private final EvictionPolicy policy = new EvictionPolicy(use, new Random(1));
        private long time;

        Store(long size) {
            write(new DataOperation.OpenCache(CACHE, Evictable.YES, Optional.of(size), Optional.empty()));
        }

        @Override
        public boolean test(int key) {
            var at = new EntryName(CACHE, new Key(Integer.toString(key)));
            boolean isHit = keyspace.view().get(at).isPresent();
            use.read(at, isHit);
            if (!isHit) {
                write(new DataOperation.Fill(
                        new DataOperation.Put(at, VALUE, Precondition.none(), Expiry.never(), false),
                        keyspace.view().stamp()));
                use.written(at);
                policy.choose(keyspace.view(), Long.MAX_VALUE, 0).forEach(evict -> keyspace.apply(time, evict));
            }
            return isHit;
        }

        private void write(DataOperation operation) {
            time++;
            var origin = new Origin(
                    Author.CONCORD, Optional.empty(), new RequestId("r" + time), time, time, LeasePermissions.OWN, 0);
            keyspace.apply(time, new Command.Write(origin, Command.Write.NO_DEADLINE, operation));
        }
    }
}
