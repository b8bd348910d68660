package io.concord.spring.comparison;

import static io.concord.spring.comparison.overlap.Overlap.pick;

import io.concord.spring.comparison.Signature.Advice;
import io.concord.spring.comparison.Signature.Returns;
import io.concord.spring.comparison.overlap.Query;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** A random series of requests that read and update two rows. Each update evicts or replaces its cached result. */
record Program(Argument argument, boolean unusualValues, long firstRow, List<Request> requests, Filler filler) {
    /** The code that writes the current user into a {@link Query}, after the cache has used the query as a key. */
    enum Filler {
        /** The keys are those of the {@link Argument}. */
        NONE,
        METHOD,
        ASPECT
    }

    /** Who begins the transaction of a request. */
    enum Transaction {
        NONE,
        SPRING,
        SPRING_READ_ONLY,
        CONTAINER,
        CONTAINER_AROUND_SPRING
    }

    /** @param meanwhile a read on another thread, just before the transaction ends */
    record Request(int instance, Transaction transaction, boolean commits, List<Call> calls, Call meanwhile) {}

    /**
     * @param row the row that an update writes; the seed of its result
     * @param late whether a deferred result completes on another thread, after the method has returned
     * @param careless whether the method changes its argument, and the caller the result
     * @param refreshes whether a read puts the unchanged row with {@code CachePut}
     */
    record Call(Signature method, int id, int variant, long row, boolean late, boolean careless, boolean refreshes) {
        /** The only user who updates, and whose queries arrive complete. */
        private static final String OWNER = "ann";

        /** Returns whether the caller leaves the owner of its query empty. */
        boolean omitsUser() {
            return method.caching().reads() && (variant == 1 || careless);
        }

        String user() {
            return omitsUser() ? List.of(OWNER, "bob", "eve").get(Math.floorMod(row, 3)) : OWNER;
        }
    }

    /** The kinds of programs. All but the first are for counting loads, and have only keys and values that Concord can compare. */
    enum Shape {
        /** Every second request updates a row, and every second transaction is rolled back. */
        SHORT,
        /** Every fourth request updates a row. */
        UPDATES,
        /** Methods with {@code Cacheable} and {@code CachePut} read and refresh rows that never change. */
        REFRESHES,
        ONLY_READS;

        /** With Caffeine, Spring fails if a {@code CompletionStage} has a hit and a put in one call. So that method has no ideal. */
        boolean readsWith(Signature method) {
            boolean hasIdeal =
                    method.returns() != Returns.STAGE || method.caching() != Signature.Caching.READ_AND_REFRESH;
            return (this == SHORT || hasIdeal)
                    && (this != REFRESHES || method.caching().canRefresh());
        }

        boolean writes(int request) {
            return this == SHORT ? request % 2 == 0 : this == UPDATES && request % 4 == 0;
        }
    }

    /** @param firstId keeps the keys of programs apart */
    static Program of(Random random, int firstId, Shape shape) {
        boolean isShort = shape == Shape.SHORT;
        var read = pick(
                random,
                Signature.ALL.stream()
                        .filter(method -> method.caching().reads() && shape.readsWith(method))
                        .toList());
        var updates =
                Signature.ALL.stream().filter(method -> updates(method, read)).toList();
        Function<Signature, Call> call = method -> new Call(
                method,
                firstId + random.nextInt(5) / 4,
                random.nextInt(2),
                random.nextLong(),
                random.nextBoolean(),
                random.nextInt(4) == 0,
                shape != Shape.ONLY_READS && method.caching().canRefresh() && random.nextInt(4) == 0);
        var requests = new ArrayList<Request>();
        for (int i = 1; i <= (isShort ? 5 : 16); i++) {
            var calls = new ArrayList<Call>();
            boolean writes = shape.writes(i);
            if (writes) {
                calls.add(call.apply(pick(random, updates)));
            }
            for (int reads = random.nextInt(3) + (calls.isEmpty() ? 2 : 0); reads > 0; reads--) {
                calls.add(call.apply(read));
            }
            var transaction = transaction(random, writes || random.nextInt(isShort ? 4 : 8) == 0);
            boolean commits = random.nextInt(isShort || transaction == Transaction.SPRING_READ_ONLY ? 2 : 10) != 0;
            requests.add(new Request(random.nextInt(isShort ? 2 : 3), transaction, commits, calls, call.apply(read)));
        }
        var arguments = isShort ? List.of(Argument.values()) : Argument.usual();
        boolean unusualValues = (isShort || !read.caching().canRefresh()) && random.nextBoolean();
        return new Program(pick(random, arguments), unusualValues, random.nextLong(), requests, Filler.NONE);
    }

    /** Returns the same requests with queries as their keys. Each result then names its user. */
    Program withQueries(Filler by) {
        return new Program(argument, unusualValues, firstRow, requests, by);
    }

    Object keyOf(Call call) {
        if (filler == Filler.NONE) {
            return argument.of(call.id(), call.variant());
        }
        return call.omitsUser() ? new Query(call.id()) : new Query(call.id()).ownedBy(call.user());
    }

    String describeKeys() {
        return filler == Filler.NONE ? argument.name() : "filled in by " + filler;
    }

    /** Returns whether the key of a read changes during its load. */
    boolean changesKeyOf(Call call, boolean sharesValues) {
        if (filler != Filler.NONE) {
            return call.omitsUser();
        }
        var spoiled = keyOf(call);
        Graphs.spoil(spoiled);
        return call.careless() && !sharesValues && !Description.of(spoiled).equals(Description.of(keyOf(call)));
    }

    private static Transaction transaction(Random random, boolean mayWrite) {
        if (mayWrite) {
            return pick(random, List.copyOf(EnumSet.complementOf(EnumSet.of(Transaction.SPRING_READ_ONLY))));
        }
        return random.nextBoolean() ? Transaction.SPRING_READ_ONLY : Transaction.NONE;
    }

    private static boolean updates(Signature method, Signature read) {
        return !method.caching().reads()
                && (method.returns() == read.returns()
                        ? (method.advice() == Advice.ASYNC) == (read.advice() == Advice.ASYNC)
                        : method.returns() == Returns.OBJECT && method.caching() == Signature.Caching.EVICT);
    }
}
