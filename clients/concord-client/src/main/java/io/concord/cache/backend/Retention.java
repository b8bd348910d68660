package io.concord.cache.backend;

/**
 * The kind of a cache: it holds copies of a database, or data that exists nowhere else. The kind decides which entries Concord may remove
 * without a call of the application.
 *
 * <table>
 *   <caption>The decisions of each kind</caption>
 *   <tr><th>decision <th>{@link #NONE} <th>{@link #ENTRIES} <th>{@link #PUTS}
 *   <tr><td>{@link #evictsInDoubt} <td>yes <td>no <td>no
 *   <tr><td>{@link #putsActAtOnce} <td>no <td>direct puts <td>all puts
 *   <tr><td>{@link #evictionsActAtOnce} <td>no <td>no <td>yes
 *   <tr><td>{@link #sparesPuts} <td>no <td>no <td>yes
 *   <tr><td>{@link #putsMayBeLoads} <td>yes <td>no <td>yes
 * </table>
 */
public enum Retention {
    /** The entries are copies. */
    NONE,
    /** The cache has {@code evictable=false}. */
    ENTRIES,
    /** The cache has {@code preset=shared}. */
    PUTS;

    /** Returns whether Concord may remove or skip an entry as a precaution, for example after a commit of unknown outcome. */
    public boolean evictsInDoubt() {
        return this == NONE;
    }

    /**
     * Returns whether a put ignores its transaction and all other changes of its key. Its value, for example a count of failed logins, does
     * not depend on the database.
     *
     * @param isDirect whether the application makes the put itself, and not through an annotation
     */
    public boolean putsActAtOnce(boolean isDirect) {
        return this == PUTS || (isDirect && this == ENTRIES);
    }

    /** Returns whether no eviction waits for the commit of its transaction. */
    public boolean evictionsActAtOnce() {
        return this == PUTS;
    }

    /** Returns whether the cache tells puts from loads, so that only an eviction by the application removes a put. */
    public boolean sparesPuts() {
        return this == PUTS;
    }

    /** Returns whether a direct put after a miss can count as a load. */
    public boolean putsMayBeLoads() {
        return this != ENTRIES;
    }
}
