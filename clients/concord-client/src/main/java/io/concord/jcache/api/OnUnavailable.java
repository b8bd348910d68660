package io.concord.jcache.api;

/** The behaviour of cached methods while the cluster does not answer. Evictions are always resent later. */
public enum OnUnavailable {
    /** The caller gets the exception. */
    FAIL,
    /** The method runs. */
    MISS,
    /** Local values still answer, although they may be old. Otherwise the method runs. */
    STALE,
    /** Reads behave as with {@link #MISS}. A transaction that cannot announce its changes rolls back, and any other change throws. */
    ROLLBACK
}
