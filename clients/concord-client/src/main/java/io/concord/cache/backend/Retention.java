package io.concord.cache.backend;

/** Says which entries Concord may remove without a call of the application. */
public enum Retention {
    /** The entries are copies, so Concord removes them when in doubt. */
    NONE,
    /** With {@code evictable=false}, Concord never clears the cache, and a direct put acts at once. */
    ENTRIES,
    /** With {@code preset=shared}, every change acts at once. Only a later eviction by the application removes a put. */
    PUTS
}
