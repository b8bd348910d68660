package io.concord.benchmarks;

import io.concord.client.Concord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Measures locks on a running cluster: one caller that locks and unlocks a lock of its own, and 64 callers on one lock, each with a
 * client of its own, as 64 processes would have. The client finds the cluster as for {@link CacheBenchmark}.
 */
public final class LockBenchmark {
    private static final int CONTENDERS = Integer.getInteger("benchmark.contenders", 64);
    /** Servers that have just started compile their code while they answer the first thousands of requests. */
    private static final long WARM_UP_SECONDS = Long.getLong("benchmark.warm-up-seconds", 35);

    private static final long SECONDS = Long.getLong("benchmark.seconds", 2);
    /** The stores take turns, because the speed of a virtual machine changes within minutes. */
    private static final int ROUNDS = Integer.getInteger("benchmark.rounds", 9);

    private static final Duration WAIT = Duration.ofMinutes(5);

    /** A client of a store that has locks. */
    interface Session extends AutoCloseable {
        /** Waits for the lock and releases it at once. */
        void lockAndUnlock(String name);

        @Override
        void close();
    }

    private LockBenchmark() {}

    /** Ignores its arguments, which are for other benchmarks. */
    public static void main(String[] arguments) {
        run(Map.of("Concord", LockBenchmark::connect));
    }

    static Session connect() {
        var concord = Concord.builder().connect();
        return new Session() {
            @Override
            public void lockAndUnlock(String name) {
                concord.locks().acquire(name, WAIT).close();
            }

            @Override
            public void close() {
                concord.close();
            }
        };
    }

    /** @param stores connects a client to each store, by the name of the store */
    static void run(Map<String, Supplier<Session>> stores) {
        var sessions = new TreeMap<String, List<Session>>();
        try {
            stores.forEach((store, connecting) -> sessions.put(
                    store, Stream.generate(connecting).limit(CONTENDERS).toList()));
            for (var ofStore : sessions.values()) {
                lock(ofStore, CONTENDERS, WARM_UP_SECONDS);
                lock(ofStore, 1, WARM_UP_SECONDS);
            }
            measure(sessions, 1);
            measure(sessions, CONTENDERS);
        } finally {
            sessions.values().forEach(ofStore -> ofStore.forEach(Session::close));
        }
    }

    private static void measure(Map<String, List<Session>> sessions, int callers) {
        var results = new TreeMap<String, List<ClosedLoop.Result>>();
        for (int round = 0; round < ROUNDS; round++) {
            sessions.forEach((store, ofStore) ->
                    results.computeIfAbsent(store, first -> new ArrayList<>()).add(lock(ofStore, callers, SECONDS)));
        }
        results.forEach((store, rounds) -> print(store, callers, rounds));
    }

    private static ClosedLoop.Result lock(List<Session> sessions, int callers, long seconds) {
        return Callers.run(
                callers, seconds, (caller, number) -> sessions.get(caller).lockAndUnlock("benchmark-" + callers));
    }

    /** Prints the round with the median rate, and the lowest and the highest rate. */
    private static void print(String store, int callers, List<ClosedLoop.Result> rounds) {
        rounds.sort(Comparator.comparingDouble(ClosedLoop.Result::perSecond));
        var median = rounds.get(rounds.size() / 2);
        System.out.printf(
                "%-10s %4d callers   %,8.0f locks/s (%,.0f to %,.0f)   p50 %,8.2f ms   p99 %,8.2f ms%n",
                store,
                callers,
                median.perSecond(),
                rounds.get(0).perSecond(),
                rounds.get(rounds.size() - 1).perSecond(),
                median.p50Micros() / 1e3,
                median.p99Micros() / 1e3);
    }
}
