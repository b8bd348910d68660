package io.concord.client;

import java.time.Instant;
import java.util.Objects;

/** A state of the store: the one after the commit with a revision, or the one at a time. */
public sealed interface HistoryPoint {
    /** Returns the state after the commit with this revision. */
    static HistoryPoint of(long revision) {
        return new Revision(revision);
    }

    /** Returns the state after all commits up to this time, by the clocks of the members and to the millisecond. */
    static HistoryPoint of(Instant time) {
        return new Time(time);
    }

    /** Returns the newest state. It is a time after all commits, so the clock of this machine does not matter. */
    static HistoryPoint now() {
        return of(Instant.parse("9999-12-31T00:00:00Z"));
    }

    /** The state after a commit. */
    record Revision(long revision) implements HistoryPoint {
        public Revision {
            if (revision < 0) {
                throw new IllegalArgumentException("the revision is " + revision + "; it must be at least 0");
            }
        }
    }

    /** The state at a time. */
    record Time(Instant time) implements HistoryPoint {
        public Time {
            Objects.requireNonNull(time, "time");
        }
    }
}
