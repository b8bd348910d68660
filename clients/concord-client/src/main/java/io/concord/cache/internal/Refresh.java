package io.concord.cache.internal;

import io.concord.jcache.api.CachedResults;
import org.jspecify.annotations.Nullable;

/**
 * One caller's right to load a local value again that is older than {@code refresh-after}. All other callers get the present value
 * meanwhile. {@link CachedResults#fill} replaces that value, by the rules of any load. The caller must end the refresh.
 */
public interface Refresh {
    /** Returns the present value in its stored form. It was valid after {@link #stamp} was taken, so a loader may return it again. */
    Object value();

    /** Returns the stamp for the fill. */
    long stamp();

    /** Ends a refresh whose loader has returned. If no fill has replaced the present value, this instance drops it. */
    void succeed();

    /** Ends a refresh, and keeps the present value. The next refresh is due after another {@code refresh-after}. */
    void postpone();

    /** Ends a refresh, and leaves it to the next caller. */
    void cancel();

    /** The engine's own {@link CachedResults} implement this. */
    interface Source {
        /** Returns whether the cache has local values and {@code refresh-after}. */
        boolean refreshes();

        /** Call it after a hit that did not come from {@link LocalHits}. Returns null unless this caller must refresh the value. */
        @Nullable Refresh claimRefresh(Object key);
    }

    /** See {@link Source#claimRefresh}. */
    static @Nullable Refresh claim(CachedResults results, Object key) {
        return results instanceof Source source ? source.claimRefresh(key) : null;
    }
}
