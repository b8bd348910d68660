package io.concord.core.operation;

/**
 * A point in the two sources of invalidations: the log, and the notices of one leader.
 *
 * @param stamp of the log's last invalidation
 * @param term of the leader; 0 for none
 * @param number of that leader's last notice
 */
public record Position(long stamp, long term, long number) {
    public static final Position BEGINNING = new Position(0, 0, 0);

    /** Returns the number in a term. A position of another term has none of its notices. */
    public long numberIn(long wanted) {
        return term == wanted ? number : 0;
    }

    public Position max(Position other) {
        long newest = Math.max(term, other.term);
        return new Position(Math.max(stamp, other.stamp), newest, Math.max(numberIn(newest), other.numberIn(newest)));
    }

    public Position min(Position other) {
        long newest = Math.max(term, other.term);
        return new Position(Math.min(stamp, other.stamp), newest, Math.min(numberIn(newest), other.numberIn(newest)));
    }
}
