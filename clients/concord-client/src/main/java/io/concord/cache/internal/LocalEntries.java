package io.concord.cache.internal;

import io.concord.jcache.api.DropReason;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The single values of a local cache without a key prefix, for an adapter that shows them to the application. Set the rules before the
 * first value is stored. No method counts as a use or checks the lease. No value here is a {@link io.concord.jcache.api.DerivedValue}.
 */
public interface LocalEntries {
    /** Computes the remaining time of each value in nanoseconds. It replaces the time to idle, and the time to live still applies. It runs without a lock. */
    interface Expiry {
        /** Gets the remaining time of the value that this one replaces. A put has usually evicted that value already. */
        long afterWrite(Object key, Object value, long nowNanos, OptionalLong leftNanos);

        long afterRead(Object key, Object value, long nowNanos, long leftNanos);
    }

    /** Learns of each value that leaves. It runs under the cache's lock while writers wait, so it must only queue the event. */
    interface Listener {
        /** A value that weighs more than the whole cache counts as stored, and is removed at once. */
        default void stored(Object key, Object value) {}

        void removed(Object key, Object value, long weight, DropReason reason);

        /** Gets the next value, which may be the same object. It is null for the eviction by a put. */
        void replaced(Object key, Object value, @Nullable Object next);
    }

    void expireBy(Expiry expiry);

    void listen(Listener listener);

    @Nullable Object peek(Object key);

    /** Returns the time until the value of a key expires; empty if there is no value. */
    OptionalLong leftNanos(Object key);

    /** Returns whether a load with this stamp is outdated by more than the puts of this instance. */
    boolean isRemovedSince(Object key, long stamp);

    Map<Object, Object> snapshot();

    /** Includes expired values that have not been freed yet. */
    long size();

    /** Frees all expired values. */
    void cleanUp();

    /** The engine's own {@link io.concord.jcache.api.CachedResults} implement this. */
    interface Source {
        /** Returns null for a cache with shared values. */
        @Nullable LocalEntries localEntries();
    }
}
