package io.concord.core.state;

import io.concord.core.model.Namespace;
import java.util.Objects;

/**
 * Tells how the writers of each cache evict. A cache is <i>relayed</i> while all its users have local values, and know
 * notices. It is <i>leaving</i> until its writers know that it is relayed no more. Any other cache is <i>logged</i>. Immutable.
 *
 * @param unlogged the stamp at which a cache began leaving, or {@link #RELAYED}
 * @param leaving the leaving caches by that stamp
 * @param sharedMillis the cluster's time at the last use that needs the log
 * @param closedStamp the stamp at which a cache was last forgotten. A namespace that does not exist has had no change since
 */
record CacheModes(
        PersistentMap<Namespace, Long> unlogged,
        PersistentMap<Long, Namespace> leaving,
        PersistentMap<Namespace, Long> sharedMillis,
        long closedStamp) {
    /** The modes of a cluster below format level 5. */
    static final CacheModes OFF = since(0);

    private static final long RELAYED = 0;
    private static final long QUIET_MILLIS = 60_000;

    /** Keeps most fills from changing the modes. */
    private static final long PRECISION_MILLIS = 1_000;

    static CacheModes since(long closedStamp) {
        return new CacheModes(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty(), closedStamp);
    }

    boolean areOn() {
        return closedStamp != 0;
    }

    boolean isLogged(Namespace cache) {
        return unlogged.get(cache) == null;
    }

    boolean isRelayed(Namespace cache) {
        return Objects.equals(unlogged.get(cache), RELAYED);
    }

    boolean wasSharedLately(Namespace cache, long nowMillis) {
        var last = sharedMillis.get(cache);
        return last != null && nowMillis - last < QUIET_MILLIS;
    }

    CacheModes shared(Namespace cache, long nowMillis) {
        var last = sharedMillis.get(cache);
        return !areOn() || (last != null && nowMillis - last < PRECISION_MILLIS)
                ? this
                : new CacheModes(unlogged, leaving, sharedMillis.put(cache, nowMillis), closedStamp);
    }

    CacheModes relayed(Namespace cache) {
        return unlogged(cache, RELAYED);
    }

    /** See {@link #unlogged()}. */
    CacheModes unlogged(Namespace cache, long stamp) {
        return new CacheModes(
                unlogged.put(cache, stamp),
                stamp == RELAYED ? leaving : leaving.put(stamp, cache),
                sharedMillis,
                closedStamp);
    }

    CacheModes logged(Namespace cache) {
        var stamp = unlogged.get(cache);
        return stamp == null
                ? this
                : new CacheModes(unlogged.remove(cache), leaving.remove(stamp), sharedMillis, closedStamp);
    }

    CacheModes closed(Namespace cache, long stamp) {
        var rest = logged(cache);
        return new CacheModes(rest.unlogged, rest.leaving, sharedMillis.remove(cache), stamp);
    }
}
