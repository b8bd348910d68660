package io.concord.core.linearizability;

import io.concord.core.model.Precondition;
import org.jspecify.annotations.Nullable;

/**
 * The state of one key between two steps of a search.
 *
 * @param value a number that stands for the value, or {@link #ABSENT}
 * @param revision of the entry; 0 if there is no entry, {@link #OPEN} if no answer has told the revision yet
 * @param floor the lowest possible last revision of this key
 * @param observed false after a write of unknown outcome whose effect no step has needed yet
 */
record State(int value, long revision, long floor, boolean observed) {
    /** Stands for a key without an entry. */
    static final int ABSENT = 0;

    /** Stands for all values that no read returned. */
    static final int UNREAD = 1;

    static final long OPEN = -1;

    static final State INITIAL = new State(ABSENT, 0, 0, true);

    boolean isPresent() {
        return value != ABSENT;
    }

    boolean isOpen() {
        return revision == OPEN;
    }

    /** Returns the state after a client saw the entry with this revision; null if that is impossible. */
    @Nullable State seen(long entryRevision, long storeRevision) {
        var possible = isPresent()
                && (isOpen() ? entryRevision >= floor : entryRevision == revision)
                && (storeRevision == 0 || entryRevision <= storeRevision);
        return possible ? new State(value, entryRevision, entryRevision, true) : null;
    }

    /** Returns the state after a client saw that there is no entry; null if that is impossible. */
    @Nullable State seenAbsent(long storeRevision) {
        var possible = !isPresent() && (storeRevision == 0 || floor <= storeRevision);
        return possible ? new State(value, revision, floor, true) : null;
    }

    /** Returns the lowest {@code floor} with which the precondition holds in this state; -1 if it cannot hold. */
    long admit(Precondition precondition) {
        return precondition.accept(new Admission(this));
    }

    /**
     * Returns the state of a key whose entry has this revision, or does not exist if that is 0. Only for checks of preconditions.
     */
    static State of(long entryRevision) {
        return new State(entryRevision == 0 ? ABSENT : UNREAD, entryRevision, entryRevision, true);
    }

    private record Admission(State state) implements Precondition.Handler<Long> {
        @Override
        public Long none(Precondition.None none) {
            return state.floor;
        }

        @Override
        public Long absent(Precondition.Absent absent) {
            return state.isPresent() ? -1 : state.floor;
        }

        @Override
        public Long present(Precondition.Present present) {
            return state.isPresent() ? state.floor : -1;
        }

        @Override
        public Long revisionIn(Precondition.RevisionIn revisionIn) {
            if (!state.isPresent()) {
                return -1L;
            }
            if (!state.isOpen()) {
                return revisionIn.revisions().contains(state.revision) ? state.floor : -1;
            }
            var possible = revisionIn.revisions().tailSet(state.floor);
            return possible.isEmpty() ? -1 : possible.first();
        }
    }
}
