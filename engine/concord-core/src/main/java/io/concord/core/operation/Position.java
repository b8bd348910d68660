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

    /** The bits of a number that count notices. The bits above them identify the leader's start. */
    private static final int COUNT_BITS = 36;

    /** Returns the number from which a leader counts. A server that returns from a copy of its disk repeats a term, but not its numbers. */
    public static long firstNumber(long wallMillis) {
        return Math.floorMod(wallMillis / 100, 1L << (Long.SIZE - 2 - COUNT_BITS)) << COUNT_BITS;
    }

    /** Returns whether two different leaders have made these positions in one term. */
    public boolean repeatsTermOf(Position other) {
        return term == other.term && (number >> COUNT_BITS) != (other.number >> COUNT_BITS);
    }

    /** Returns whether the other position has invalidations that this one lacks. */
    public boolean isBehind(Position other) {
        return stamp < other.stamp || term < other.term || number < other.numberIn(term);
    }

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
