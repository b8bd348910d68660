package io.concord.it.fleet;

/** A cost of a fault for an instance. */
public enum Cost {
    /** The time of a change, from the end of its statement until its caller goes on. */
    CHANGE_MILLIS,
    /** The time of a cached read, without its load. */
    READ_MILLIS,
    /** The time of a query that uses the connection pool, but no cache. */
    QUERY_MILLIS,
    /** The time between two hits of a key that the instance keeps reading. */
    MILLIS_WITHOUT_HIT,
    /** The time between two hits of the instance, whatever their keys. */
    MILLIS_WITHOUT_ANY_HIT,
    /** How often a hit of a constant row was followed by a load. */
    CLEARS,
    /** The loads of constant rows that the instance reads only before and after the fault. */
    LOST_VALUES,
    /** The growth of the JVM's live heap since its first measurement. */
    HEAP_GROWTH_MEGABYTES,
    /** Is 1 if a change with {@code on-unavailable=rollback} has thrown because it found no cluster. */
    REFUSAL,
    /** Is 1 if a call has thrown for another reason. Standard error has the exception. */
    FAILURE
}
