package io.concord.jdbc.redis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A step of a program.
 *
 * @param inside the steps in the body of the method, or in the block
 */
record Step(Action action, int key, List<Step> inside) {
    static final int KEYS = 3;

    /** More changes than fit into one batch. */
    static final int MANY = 450;

    private static final int DEPTH_MAX = 4;

    enum Shape {
        CALL,
        LARGE_CALL,
        METHOD,
        BLOCK
    }

    enum Action {
        GET(Shape.CALL, 6),
        RETRIEVE(Shape.CALL, 1),
        PUT(Shape.CALL, 3),
        PUT_NULL(Shape.CALL, 1),
        PUT_IF_ABSENT(Shape.CALL, 2),
        PUT_NULL_IF_ABSENT(Shape.CALL, 1),
        COUNT(Shape.CALL, 2),
        /** Reads a one-time code, and removes it with {@code evictIfPresent}. */
        REDEEM(Shape.CALL, 2),
        EVICT(Shape.CALL, 2),
        CLEAR(Shape.CALL, 1),
        INVALIDATE(Shape.CALL, 1),
        LOAD_ONCE(Shape.CALL, 1),
        CACHE_PUT_FUTURE(Shape.CALL, 1),
        CACHE_PUT_MANY(Shape.LARGE_CALL, 0),
        /** Evicts many keys, but none that the small steps use. */
        CACHE_EVICT_MANY(Shape.LARGE_CALL, 0),
        GET_MANY(Shape.LARGE_CALL, 0),
        LOAD(Shape.METHOD, 3),
        LOAD_NULL(Shape.METHOD, 1),
        /** Reads a counter with {@code @Cacheable}, and raises it with {@code @CachePut}. */
        CACHE_COUNT(Shape.METHOD, 2),
        CACHE_PUT(Shape.METHOD, 2),
        CACHE_PUT_NULL(Shape.METHOD, 1),
        CACHE_REFRESH(Shape.METHOD, 1),
        CACHE_EVICT(Shape.METHOD, 2),
        CACHE_EVICT_BEFORE(Shape.METHOD, 1),
        CACHE_CLEAR(Shape.METHOD, 1),
        CACHE_CLEAR_AND_PUT(Shape.METHOD, 1),
        TRANSACTIONAL_PUT(Shape.METHOD, 1),
        TRANSACTIONAL_PUT_ROLLBACK_ONLY(Shape.METHOD, 1),
        TRANSACTIONAL_PUT_AND_CLEAR(Shape.METHOD, 1),
        TRANSACTIONAL_EVICT(Shape.METHOD, 1),
        /** A transaction with {@code REQUIRES_NEW}, like the next two. */
        COMMIT(Shape.BLOCK, 4),
        ROLLBACK(Shape.BLOCK, 4),
        READ_ONLY(Shape.BLOCK, 1),
        ROLLBACK_TO_SAVEPOINT(Shape.BLOCK, 2),
        NOT_SUPPORTED(Shape.BLOCK, 1),
        OPEN_IN_VIEW(Shape.BLOCK, 3),
        OTHER_INSTANCE(Shape.BLOCK, 9);

        private final Shape shape;
        private final int weight;

        Action(Shape shape, int weight) {
            this.shape = shape;
            this.weight = weight;
        }

        /** Returns this action on the key 0. */
        Step step(Step... inside) {
            return new Step(this, 0, List.of(inside));
        }
    }

    /** Both instances read all keys after each request, which also fills their near caches. */
    static List<Step> program(Random random) {
        var program = new ArrayList<Step>();
        var reads = Stream.iterate(0, key -> key + 1)
                .limit(KEYS)
                .map(key -> new Step(Action.GET, key, List.of()))
                .toList();
        for (var request : steps(random, 6, 0)) {
            program.add(request);
            program.add(new Step(Action.OTHER_INSTANCE, 0, reads));
            program.addAll(reads);
        }
        return program;
    }

    /** Returns a transaction that has a large step among small ones. */
    static List<Step> largeProgram(Random random, Action ending, Action large) {
        var inside = new ArrayList<>(steps(random, 2, 2));
        inside.add(large.step());
        inside.addAll(steps(random, 2, 2));
        return List.of(
                Action.PUT.step(), new Step(ending, 0, inside), Action.OTHER_INSTANCE.step(Action.GET_MANY.step()));
    }

    private static List<Step> steps(Random random, int count, int depth) {
        return Stream.generate(() -> step(random, depth)).limit(count).toList();
    }

    private static Step step(Random random, int depth) {
        var choices = Arrays.stream(Action.values())
                .filter(action -> depth < DEPTH_MAX || action.shape != Shape.BLOCK)
                .flatMap(action -> Stream.generate(() -> action).limit(action.weight))
                .toList();
        var action = choices.get(random.nextInt(choices.size()));
        int count = switch (action.shape) {
            case CALL, LARGE_CALL -> 0;
            case METHOD -> depth < DEPTH_MAX ? random.nextInt(2) : 0;
            case BLOCK -> 1 + random.nextInt(DEPTH_MAX + 1 - depth);
        };
        return new Step(action, random.nextInt(KEYS), steps(random, count, depth + 1));
    }

    /** Returns the programs that lack one step, or have its inner steps in its place. */
    static Stream<List<Step>> smaller(List<Step> steps) {
        return Stream.iterate(0, index -> index + 1).limit(steps.size()).flatMap(index -> {
            var step = steps.get(index);
            var thinner = smaller(step.inside).map(rest -> List.of(new Step(step.action, step.key, rest)));
            return Stream.concat(Stream.of(List.<Step>of(), step.inside).distinct(), thinner)
                    .map(replacement -> {
                        var all = new ArrayList<>(steps.subList(0, index));
                        all.addAll(replacement);
                        all.addAll(steps.subList(index + 1, steps.size()));
                        return all;
                    });
        });
    }

    @Override
    public String toString() {
        return action + (action.shape == Shape.BLOCK ? "" : " " + key) + (inside.isEmpty() ? "" : " " + inside);
    }
}
