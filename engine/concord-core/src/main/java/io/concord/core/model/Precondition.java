package io.concord.core.model;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A condition on the existing entry, without which a write is refused. Each replica evaluates it when it applies the write. */
public sealed interface Precondition {

    /**
     * Returns whether this precondition holds for an object that was last written at this revision. 0 means that the object does
     * not exist.
     */
    boolean holdsAt(long revision);

    /** Returns whether the entry meets this precondition. {@code current} is null if the key does not exist. */
    default boolean holds(@Nullable Entry current) {
        return holdsAt(current == null ? 0 : current.revision());
    }

    <R> R accept(Handler<R> handler);

    static Precondition none() {
        return None.INSTANCE;
    }

    static Precondition absent() {
        return Absent.INSTANCE;
    }

    static Precondition present() {
        return Present.INSTANCE;
    }

    static Precondition revisionIn(long... revisions) {
        return new RevisionIn(new TreeSet<>(Arrays.stream(revisions).boxed().toList()));
    }

    /** Always holds. */
    record None() implements Precondition {
        private static final None INSTANCE = new None();

        @Override
        public boolean holdsAt(long revision) {
            return true;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.none(this);
        }
    }

    /** Holds if the key does not exist. */
    record Absent() implements Precondition {
        private static final Absent INSTANCE = new Absent();

        @Override
        public boolean holdsAt(long revision) {
            return revision == 0;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.absent(this);
        }
    }

    /** Holds if the key exists. */
    record Present() implements Precondition {
        private static final Present INSTANCE = new Present();

        @Override
        public boolean holdsAt(long revision) {
            return revision != 0;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.present(this);
        }
    }

    /** Holds if the entry was last written at one of these revisions, at most 64. An empty set never holds. */
    record RevisionIn(SortedSet<Long> revisions) implements Precondition {

        public RevisionIn {
            // Justification: copied as a Collection, because a copy of a SortedSet would keep its comparator.
            revisions = Collections.unmodifiableSortedSet(new TreeSet<>((Collection<Long>) revisions));
            if (revisions.size() > Limits.PRECONDITION_REVISIONS_MAX) {
                throw new InvalidValueException("precondition has " + revisions.size() + " revisions; the limit is "
                        + Limits.PRECONDITION_REVISIONS_MAX);
            }
            if (!revisions.isEmpty() && revisions.first() < 1) {
                throw new InvalidValueException(
                        "precondition has the revision " + revisions.first() + "; the first revision is 1");
            }
        }

        @Override
        public boolean holdsAt(long revision) {
            return revisions.contains(revision);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.revisionIn(this);
        }
    }

    /** One method for each kind of precondition. */
    interface Handler<R> {
        R none(None none);

        R absent(Absent absent);

        R present(Present present);

        R revisionIn(RevisionIn revisionIn);
    }
}
