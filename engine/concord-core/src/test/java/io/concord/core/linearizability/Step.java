package io.concord.core.linearizability;

import io.concord.core.model.Precondition;
import org.jspecify.annotations.Nullable;

/** An operation as a step of the search: a function from the state of its key to the next state. */
sealed interface Step {
    Operation operation();

    /** Returns the last moment at which the step can take effect. */
    long returned();

    /** Returns the revision that the step wrote or saw on its key; 0 if there was no entry or the revision is unknown. */
    long entryRevision();

    /** Returns the store revision that must have been reached when the step took effect. */
    long position();

    /** Returns whether the answer depends on the state before the step. */
    boolean observes();

    /** Returns the state after the step; null if its answer does not fit the state. */
    @Nullable State after(State state);

    default long invoked() {
        return operation().invoked();
    }

    /** A step that changes nothing: a read, or a write without effect. {@code entryRevision} is 0 if it saw no entry. */
    record Observation(Operation operation, int value, long entryRevision, long storeRevision) implements Step {
        /** Fits every value, because the answer contained only the revision. */
        static final int ANY = -1;

        @Override
        public long returned() {
            return operation.returned();
        }

        @Override
        public long position() {
            return Math.max(entryRevision, storeRevision);
        }

        @Override
        public boolean observes() {
            return true;
        }

        @Override
        public @Nullable State after(State state) {
            if (value == State.ABSENT) {
                return state.seenAbsent(storeRevision);
            }
            return value == ANY || value == state.value() ? state.seen(entryRevision, storeRevision) : null;
        }
    }

    /**
     * A step that changes the entry.
     *
     * @param value the new value, or {@link State#ABSENT} for a delete
     * @param entryRevision the revision of the write; 0 if it is unknown whether the write happened
     * @param needsEntry whether the write has no effect if there is no entry
     */
    record Write(
            Operation operation,
            int value,
            long entryRevision,
            Precondition precondition,
            boolean needsEntry,
            long returned)
            implements Step {
        Write applied(long revision) {
            return new Write(operation, value, revision, precondition, needsEntry, returned);
        }

        @Override
        public long position() {
            return entryRevision;
        }

        @Override
        public boolean observes() {
            return needsEntry || !(precondition instanceof Precondition.None);
        }

        @Override
        public @Nullable State after(State state) {
            var admitted = state.admit(precondition);
            if (admitted < 0 || (needsEntry && !state.isPresent())) {
                return null;
            }
            var deletes = value == State.ABSENT;
            if (entryRevision == 0) {
                return new State(value, deletes ? 0 : State.OPEN, admitted + 1, false);
            }
            return entryRevision > admitted ? new State(value, deletes ? 0 : entryRevision, entryRevision, true) : null;
        }

        /** Returns whether this write can replace the other one in every order. */
        boolean isLike(Write other) {
            return value == other.value && precondition.equals(other.precondition);
        }
    }
}
