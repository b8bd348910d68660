package io.concord.benchmarks;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.NearCacheStatistics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import javax.cache.Cache;
import javax.cache.configuration.MutableConfiguration;

/**
 * Measures what coherent near caches cost a running cluster: the members' processor time while the clients only renew their loans,
 * and the time of an update of an entry that all clients have borrowed. Each client has its own connection. The members must run on
 * this machine.
 */
public final class LendingBenchmark implements AutoCloseable {
    private static final String CACHE = "lending-benchmark";
    private static final int UPDATES = 21;
    private static final Duration IDLE = Duration.ofSeconds(6);
    private static final Duration BORROWING_MAX = Duration.ofSeconds(30);

    private final MemberProcesses members = new MemberProcesses();
    private final List<ConcordCachingProvider> providers = new ArrayList<>();
    private final List<Cache<Integer, String>> readers = new ArrayList<>();
    private final Cache<Integer, String> writer = open("off");
    private int nextKey;

    private LendingBenchmark() {}

    /** Ignores its arguments, which are for other benchmarks. */
    public static void main(String[] arguments) throws InterruptedException {
        try (var benchmark = new LendingBenchmark()) {
            for (int clients : List.of(0, 2, 50)) {
                benchmark.run(clients);
            }
        }
    }

    private Cache<Integer, String> open(String near) {
        var properties = new Properties();
        properties.setProperty("concord.client.near-cache", near);
        var provider = new ConcordCachingProvider();
        providers.add(provider);
        return provider.getCacheManager(null, null, properties).createCache(CACHE, new MutableConfiguration<>());
    }

    private void run(int clients) throws InterruptedException {
        while (readers.size() < clients) {
            readers.add(open("coherent"));
        }
        var millis = new double[UPDATES];
        for (int i = 0; i < UPDATES; i++) {
            int key = lentKey();
            long since = System.nanoTime();
            writer.put(key, "new");
            millis[i] = (System.nanoTime() - since) / 1e6;
        }
        Arrays.sort(millis);
        System.out.printf(
                "%2d clients   update p50 %6.1f ms   p90 %6.1f ms   idle members %5.1f %% of a core%n",
                clients, millis[UPDATES / 2], millis[UPDATES * 9 / 10], 100 * idleCores());
    }

    /** Uses a new key each time, because clients avoid entries that change often. */
    private int lentKey() throws InterruptedException {
        int key = nextKey++;
        writer.put(key, "old");
        long since = System.nanoTime();
        while (withoutLoan(key) > 0) {
            if (System.nanoTime() - since > BORROWING_MAX.toNanos()) {
                throw new IllegalStateException("not all clients have borrowed the entry within " + BORROWING_MAX);
            }
            Thread.sleep(10);
        }
        return key;
    }

    /** Lets each client read the entry. Returns how many had to ask the cluster. */
    private long withoutLoan(int key) {
        long remote = readers.size();
        for (var reader : readers) {
            var near = reader.unwrap(NearCacheStatistics.class);
            long before = near.localHits();
            reader.get(key);
            remote -= near.localHits() - before;
        }
        return remote;
    }

    private double idleCores() throws InterruptedException {
        int key = lentKey();
        double cores = members.coresDuring(IDLE);
        if (withoutLoan(key) > 0) {
            throw new IllegalStateException("an idle client has lost its loan; use a machine that does nothing else");
        }
        return cores;
    }

    @Override
    public void close() {
        try {
            writer.getCacheManager().destroyCache(CACHE);
        } finally {
            providers.forEach(ConcordCachingProvider::close);
        }
    }
}
