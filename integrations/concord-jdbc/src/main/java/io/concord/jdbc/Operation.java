package io.concord.jdbc;

import java.util.List;

/** A kind of write. Each counts as the ones before it, too. */
enum Operation {
    INSERT,
    UPDATE,
    DELETE;

    /** A change table stores the position in this list. */
    static final List<Operation> STORED = List.of(INSERT, UPDATE, DELETE);

    boolean includes(Operation other) {
        return compareTo(other) >= 0;
    }

    static Operation max(Operation one, Operation other) {
        return one.includes(other) ? one : other;
    }
}
