package io.concord.spring;

/** The behaviour of a cache that cannot carry out an operation. */
public enum Fallback {
    /** Throws the exception to the caller, like Spring's own caches. */
    FAIL,

    /** Continues as if the entry did not exist. */
    MISS,

    /** Only for an outage: local values still answer, although they may be old. Otherwise like {@link #MISS}. */
    STALE,
    /** Only for an outage: reads behave as with {@link #MISS}. A transaction that cannot announce its changes rolls back, and any other change throws. */
    ROLLBACK
}
