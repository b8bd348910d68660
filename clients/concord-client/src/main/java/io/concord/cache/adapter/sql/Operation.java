package io.concord.cache.adapter.sql;

/** The kind of an SQL write: insert, update or delete. Each counts as the ones before it, too. */
public enum Operation {
    INSERT,
    UPDATE,
    DELETE;

    public boolean includes(Operation other) {
        return compareTo(other) >= 0;
    }

    public static Operation max(Operation one, Operation other) {
        return one.includes(other) ? one : other;
    }
}
