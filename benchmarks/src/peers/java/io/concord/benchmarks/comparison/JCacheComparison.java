package io.concord.benchmarks.comparison;

import io.concord.benchmarks.comparison.Application.Work;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.processor.EntryProcessor;
import javax.cache.processor.MutableEntry;

/** Compares direct calls of JCache on Concord, Ehcache, Caffeine and Hazelcast: calls a second, and stale answers. */
public final class JCacheComparison {
    private static final int CALLERS = 16;

    private final Turns turns = new Turns();
    /** Warms up longer, because the JIT compiler of a server needs tens of thousands of calls. */
    private final Turns counterTurns = new Turns(60, 7, 500);

    private final List<Supplier<Trial>> counters = new ArrayList<>();
    private final List<String> products = new ArrayList<>();
    private final Map<String, List<Supplier<Trial>>> rows = new LinkedHashMap<>();

    private record Increment() implements EntryProcessor<Long, Object, Long>, Serializable {
        @Override
        public Long process(MutableEntry<Long, Object> entry, Object... arguments) {
            long next = entry.exists() ? (Long) entry.getValue() + 1 : 1;
            entry.setValue(next);
            return next;
        }
    }

    private JCacheComparison() {}

    public static void main(String[] arguments) {
        Machine.run(machine -> new JCacheComparison().run(new Servers(machine)));
    }

    private void run(Servers servers) throws Exception {
        var hazelcast = servers.hazelcast();
        var concord = servers.concord();
        System.err.println("Filling the caches ...");
        addProduct("Concord", () -> JCacheProvider.concord(concord));
        addProduct("Ehcache", JCacheProvider::ehcache);
        addProduct("Caffeine", JCacheProvider::caffeine);
        addProduct("Hazelcast", () -> JCacheProvider.hazelcast(hazelcast));
        var table = new Table("calls a second", products);
        turns.measure(List.copyOf(rows.values()), JCacheComparison::newTrials, table);
        counterTurns.measure(List.of(counters), JCacheComparison::newTrials, table);
        table.print();
    }

    private static List<Trial> newTrials(List<Supplier<Trial>> row) {
        return row.stream().map(Supplier::get).toList();
    }

    private void addProduct(String name, Supplier<JCacheProvider> providers) throws Exception {
        var direct = new Application(name, database -> new JCacheCatalogue(providers.get(), database, false));
        var readThrough = new Application(name, database -> new JCacheCatalogue(providers.get(), database, true));
        direct.fill(turns);
        products.add(name);
        addCell("hits", name, caller -> direct.call(Work.HITS, caller));
        addCell("misses, read-through", name, caller -> readThrough.call(Work.MISSES, caller));
        addCell("misses, `get` and `put`", name, caller -> direct.call(Work.MISSES, caller));
        addCell("1 in 100 removes a popular row", name, caller -> direct.call(Work.POPULAR_CHANGES, caller));
        var counter = counter(providers);
        counters.add(() -> new CacheTrial("`invoke` on one shared key", name, CALLERS, counter));
    }

    private void addCell(String row, String product, IntPredicate call) {
        rows.computeIfAbsent(row, first -> new ArrayList<>()).add(() -> new CacheTrial(row, product, CALLERS, call));
    }

    /** A count is stale unless it exceeds all counts that were returned before its call began. */
    private static IntPredicate counter(Supplier<JCacheProvider> providers) {
        var caches = Stream.generate(providers)
                .limit(2)
                .map(provider -> provider.open("counter", new MutableConfiguration<>()))
                .toList();
        var highest = new AtomicLong();
        return caller -> {
            long before = highest.get();
            long count = caches.get(caller % caches.size()).invoke(0L, new Increment());
            highest.accumulateAndGet(count, Math::max);
            return count > before;
        };
    }
}
