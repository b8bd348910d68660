package io.concord.core.model;

import org.jspecify.annotations.Nullable;

/** A condition of a transaction on one entry. Each replica evaluates it when it applies the transaction. */
public sealed interface Comparison {

    EntryName at();

    /** Returns whether the entry meets this condition. {@code current} is null if the key does not exist. */
    boolean holds(@Nullable Entry current);

    <R> R accept(Handler<R> handler);

    /** The relation of a number of the entry to the operand. */
    enum Relation {
        EQUAL,
        NOT_EQUAL,
        LESS,
        GREATER;

        boolean holds(int order) {
            return switch (this) {
                case EQUAL -> order == 0;
                case NOT_EQUAL -> order != 0;
                case LESS -> order < 0;
                case GREATER -> order > 0;
            };
        }
    }

    /** A numeric field of an entry. Every field is 0 if the key does not exist. */
    enum Field {
        REVISION,
        CREATE_REVISION,
        VERSION,
        LEASE;

        long of(@Nullable Entry entry) {
            if (entry == null) {
                return 0;
            }
            return switch (this) {
                case REVISION -> entry.revision();
                case CREATE_REVISION -> entry.createRevision();
                case VERSION -> entry.version();
                case LEASE -> entry.lifetime().leaseId();
            };
        }
    }

    /** Requires that the key exists, or that it does not. */
    record Exists(EntryName at, boolean wanted) implements Comparison {
        @Override
        public boolean holds(@Nullable Entry current) {
            return wanted == (current != null);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.exists(this);
        }
    }

    /** Compares a numeric field of the entry with an operand. */
    record Numeric(EntryName at, Field field, Relation relation, long operand) implements Comparison {
        @Override
        public boolean holds(@Nullable Entry current) {
            return relation.holds(Long.compare(field.of(current), operand));
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.numeric(this);
        }
    }

    /** Compares the bytes of the value with an operand, as unsigned bytes. If the key does not exist, only NOT_EQUAL holds. */
    record Content(EntryName at, Relation relation, Value operand) implements Comparison {
        @Override
        public boolean holds(@Nullable Entry current) {
            return current == null
                    ? relation == Relation.NOT_EQUAL
                    : relation.holds(current.value().compareBytes(operand));
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.content(this);
        }
    }

    /** One method for each kind of comparison. */
    interface Handler<R> {
        R exists(Exists exists);

        R numeric(Numeric numeric);

        R content(Content content);
    }
}
