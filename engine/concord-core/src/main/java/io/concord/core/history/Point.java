package io.concord.core.history;

import io.concord.core.model.Entry;
import io.concord.core.model.InvalidValueException;

/**
 * A point in the life of the store. A commit has a revision and a time; a caller names one of them.
 *
 * @param millis wall-clock time since the epoch
 */
public record Point(long revision, long millis) {
    /** The point before the first commit. */
    public static final Point BEGINNING = new Point(0, 0);

    /** The point after all commits. */
    public static final Point NOW = new Point(Long.MAX_VALUE, Long.MAX_VALUE);

    public Point {
        if (revision < 0 || millis < 0) {
            throw new InvalidValueException(
                    "a revision or time is " + Math.min(revision, millis) + "; it must be at least 0");
        }
    }

    public static Point ofRevision(long revision) {
        return new Point(revision, Long.MAX_VALUE);
    }

    public static Point ofTime(long millis) {
        return new Point(Long.MAX_VALUE, millis);
    }

    /** Returns the point at which an entry was written. */
    public static Point of(Entry entry) {
        return new Point(entry.revision(), entry.writtenMillis());
    }

    /** Returns whether this point is at or before another one. */
    public boolean isBy(Point other) {
        return revision <= other.revision && millis <= other.millis;
    }

    /** Returns the earliest point that is at or after both. */
    public Point orLater(Point other) {
        return new Point(Math.max(revision, other.revision), Math.max(millis, other.millis));
    }
}
