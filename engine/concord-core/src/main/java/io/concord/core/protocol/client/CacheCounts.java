package io.concord.core.protocol.client;

import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;

/** The events of a cache in some period. Immutable. Each number is between 0 and 2^53, so sums never overflow. */
public final class CacheCounts {
    public static final CacheCounts NONE = of(count -> 0);

    private static final long MAX = 1L << 53;

    /** A kind of event. */
    public enum Count {
        HITS("hits"),
        MISSES("misses"),
        LOADS("loads"),
        LOAD_MILLIS("loadMillis"),
        NOT_STORED("notStored"),
        EXPIRED("expired"),
        EVICTED("evicted"),
        REMOVED("removed"),
        CLEARS("clears"),
        UNAVAILABLE("unavailable"),
        WRONG_HITS("wrongHits"),
        DROPPED_BY_EVICTION("droppedByEviction"),
        DROPPED_BY_CLEAR("droppedByClear"),
        DROPPED_AS_AMBIGUOUS("droppedAsAmbiguous"),
        DROPPED_BY_ROLLBACK("droppedByRollback"),
        DROPPED_AS_PRECAUTION("droppedAsPrecaution");

        private final String member;

        Count(String member) {
            this.member = member;
        }

        /** Returns the name in JSON. */
        public String member() {
            return member;
        }
    }

    private final long[] numbers;

    private CacheCounts(long[] numbers) {
        this.numbers = numbers;
    }

    public static CacheCounts of(ToLongFunction<Count> numbers) {
        var counts = Count.values();
        var bounded = new long[counts.length];
        for (int i = 0; i < counts.length; i++) {
            bounded[i] = Math.max(0, Math.min(MAX, numbers.applyAsLong(counts[i])));
        }
        return new CacheCounts(bounded);
    }

    // Justification: a member keeps many of these, and the positions are never stored.
    @SuppressWarnings("EnumOrdinal")
    public long get(Count count) {
        return numbers[count.ordinal()];
    }

    public CacheCounts with(Count changed, long number) {
        return of(count -> count == changed ? number : get(count));
    }

    public CacheCounts plus(CacheCounts more) {
        if (more.isEmpty()) {
            return this;
        }
        return isEmpty() ? more : of(count -> get(count) + more.get(count));
    }

    public CacheCounts minus(CacheCounts less) {
        return of(count -> get(count) - less.get(count));
    }

    public boolean isEmpty() {
        return Arrays.equals(numbers, NONE.numbers);
    }

    public long calls() {
        return get(Count.HITS) + get(Count.MISSES);
    }

    /** Returns a share from 0 to 1; empty without calls. */
    public OptionalDouble hitRate() {
        return calls() == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) get(Count.HITS) / calls());
    }
}
