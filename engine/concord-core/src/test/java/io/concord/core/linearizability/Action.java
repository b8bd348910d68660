package io.concord.core.linearizability;

import io.concord.core.model.Precondition;

/** The operation of a client on one key. */
public sealed interface Action {

    /** A linearizable read. Reads that may be stale must not be recorded in a history. */
    record Get() implements Action {
        @Override
        public String toString() {
            return "get";
        }
    }

    /** A write; with a precondition, it is a compare-and-set. */
    record Put(String value, Precondition precondition) implements Action {
        @Override
        public String toString() {
            return "put '" + value + "'" + condition(precondition);
        }
    }

    record Delete(Precondition precondition) implements Action {
        @Override
        public String toString() {
            return "delete" + condition(precondition);
        }
    }

    static Action get() {
        return new Get();
    }

    static Action put(String value) {
        return new Put(value, Precondition.none());
    }

    static Action put(String value, Precondition precondition) {
        return new Put(value, precondition);
    }

    static Action delete() {
        return new Delete(Precondition.none());
    }

    static Action delete(Precondition precondition) {
        return new Delete(precondition);
    }

    private static String condition(Precondition precondition) {
        return precondition instanceof Precondition.None ? "" : " if " + precondition;
    }
}
