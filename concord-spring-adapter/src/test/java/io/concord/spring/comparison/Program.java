package io.concord.spring.comparison;

import io.concord.spring.comparison.Signature.Advice;
import io.concord.spring.comparison.Signature.Returns;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** A random series of requests that read and update two rows. Each update evicts or replaces its cached result. */
record Program(Argument argument, boolean unusualValues, long firstRow, List<Request> requests) {
    /** Who begins the transaction of a request. */
    enum Transaction {
        NONE,
        SPRING,
        CONTAINER,
        CONTAINER_AROUND_SPRING
    }

    /** @param meanwhile a read on another thread, just before the transaction ends */
    record Request(int instance, Transaction transaction, boolean commits, List<Call> calls, Call meanwhile) {}

    /**
     * @param row the row that an update writes; the seed of its result
     * @param late whether a deferred result completes on another thread, after the method has returned
     * @param careless whether the method changes its argument, and the caller the result
     */
    record Call(Signature method, int id, int variant, long row, boolean late, boolean careless) {}

    /** @param firstId keeps the keys of programs apart */
    static Program of(Random random, int firstId) {
        var read = pick(
                random,
                Signature.ALL.stream()
                        .filter(method -> method.caching().reads())
                        .toList());
        var updates =
                Signature.ALL.stream().filter(method -> updates(method, read)).toList();
        Function<Signature, Call> call = method -> new Call(
                method,
                firstId + random.nextInt(5) / 4,
                random.nextInt(2),
                random.nextLong(),
                random.nextBoolean(),
                random.nextInt(4) == 0);
        var requests = new ArrayList<Request>();
        for (int i = 0; i < 5; i++) {
            var calls = new ArrayList<Call>();
            if (i % 2 == 1) {
                calls.add(call.apply(pick(random, updates)));
            }
            for (int reads = random.nextInt(3) + (calls.isEmpty() ? 2 : 0); reads > 0; reads--) {
                calls.add(call.apply(read));
            }
            var transaction = i % 2 == 1 || random.nextInt(4) == 0
                    ? pick(random, List.of(Transaction.values()))
                    : Transaction.NONE;
            requests.add(new Request(random.nextInt(2), transaction, random.nextBoolean(), calls, call.apply(read)));
        }
        return new Program(pick(random, List.of(Argument.values())), random.nextBoolean(), random.nextLong(), requests);
    }

    private static boolean updates(Signature method, Signature read) {
        return !method.caching().reads()
                && (method.returns() == read.returns()
                        ? (method.advice() == Advice.ASYNC) == (read.advice() == Advice.ASYNC)
                        : method.returns() == Returns.OBJECT && method.caching() == Signature.Caching.EVICT);
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
