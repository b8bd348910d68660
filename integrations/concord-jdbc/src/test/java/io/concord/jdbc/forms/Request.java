package io.concord.jdbc.forms;

import io.concord.jdbc.forms.Products.Read;
import io.concord.jdbc.forms.Products.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;

/**
 * One step of a program.
 *
 * @param isRaced whether other threads read in the middle of a change
 */
record Request(
        Action action, Write write, Read read, Ending ending, Lookup lookup, int instance, int id, boolean isRaced) {
    static final int INSTANCES = 2;
    static final List<Integer> IDS = List.of(1, 2);

    enum Action {
        EVICT,
        EVICT_IF_TRUE,
        /** Changes no price, so all values must stay. */
        EVICT_IF_FALSE,
        CLEAR,
        PUT,
        /** Its condition needs the version that the flush sets. */
        EVICT_IF_NEWER,
        /** Its condition needs the version that the flush sets. */
        PUT_IF_NEWER,
        /** Its key needs the id that the flush sets. */
        CREATE,
        /** Loads a value, and rolls back without a write. */
        NOT_FOUND,
        /** Writes without an eviction, loads the uncommitted row, and rolls back. */
        DRY_RUN,
        /** Loads a value, and commits a total that is wrong if the cache has initialized a lazy collection. */
        SUM;

        boolean puts() {
            return this == PUT || this == PUT_IF_NEWER || this == CREATE;
        }

        boolean needsResult() {
            return puts() || this == EVICT_IF_NEWER;
        }
    }

    /** The end of the outermost transactional method. */
    enum Ending {
        RETURN,
        INTERRUPT,
        CHECKED_EXCEPTION,
        ROLLBACK
    }

    /** The cached method. */
    enum Lookup {
        PLAIN,
        SYNC,
        TRANSACTIONAL
    }

    /** Returns a random program. Each program has every action, every ending, and a rollback after every kind of read and write. */
    static List<Request> program(Random random) {
        var program = new ArrayList<Request>();
        for (var action : EnumSet.range(Action.EVICT, Action.CREATE)) {
            var write = action.needsResult() ? Write.ENTITY : oneOf(random, Write.values());
            program.add(of(random, action, write, Ending.RETURN));
        }
        for (var ending : EnumSet.range(Ending.INTERRUPT, Ending.ROLLBACK)) {
            var eviction = oneOf(random, Action.EVICT, Action.EVICT_IF_TRUE, Action.CLEAR);
            program.add(of(random, eviction, oneOf(random, Write.values()), ending));
            var put = oneOf(random, Action.PUT, Action.PUT_IF_NEWER);
            program.add(of(random, put, oneOf(random, Write.ENTITY, Write.FLUSH), ending));
        }
        for (var write : Write.values()) {
            program.add(of(random, Action.DRY_RUN, write, Ending.ROLLBACK));
        }
        for (var read : Read.values()) {
            program.add(
                    of(random, Action.NOT_FOUND, Write.ENTITY, Ending.ROLLBACK).with(read));
        }
        program.add(of(random, Action.SUM, Write.ENTITY, Ending.RETURN));
        Collections.shuffle(program, random);
        return program;
    }

    private static Request of(Random random, Action action, Write write, Ending ending) {
        return new Request(
                action,
                write,
                write.visibleTo(),
                ending,
                oneOf(random, Lookup.values()),
                random.nextInt(INSTANCES),
                IDS.get(random.nextInt(IDS.size())),
                random.nextInt(3) != 0);
    }

    private Request with(Read other) {
        return new Request(action, write, other, ending, lookup, instance, id, isRaced);
    }

    @SafeVarargs
    private static <T> T oneOf(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
