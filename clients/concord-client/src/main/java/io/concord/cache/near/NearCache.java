package io.concord.cache.near;

import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOutcome.Found;
import io.concord.jcache.api.NearCacheStatistics;
import io.concord.transport.Handling;
import io.concord.transport.StoreConnection;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Reads the entries of one namespace, some of them from memory. Safe for use by several threads; no method blocks.
 *
 * <p>A writer calls {@link #invalidate} when it submits a write, and again before the write returns to its caller, when the
 * answer has arrived or the outcome is unknown. The caller then reads its own write, even if it was interrupted and did not wait
 * for the answer. An entry from memory has the time to live that it had when it was read: an operation that changes only the time
 * to live makes no new revision.
 */
public interface NearCache extends AutoCloseable, NearCacheStatistics {
    /**
     * Returns the entry, or that there is none.
     *
     * @return fails as a read of the {@link StoreConnection} does
     */
    default CompletionStage<Found> read(Key key) {
        return read(key, Handling.USUAL);
    }

    CompletionStage<Found> read(Key key, Handling handling);

    /** Returns whether a read may return an entry that has changed since. */
    default boolean isBounded() {
        return false;
    }

    /** Returns whether the leader may answer reads under its lease. See {@link Handling#trustsClocks}. */
    default boolean trustsClocks() {
        return false;
    }

    /** Returns whether nothing is ever kept. */
    default boolean isOff() {
        return false;
    }

    @Override
    default long localHits() {
        return 0;
    }

    @Override
    default long recalls() {
        return 0;
    }

    /** Discards an entry, and the results of its reads that are under way. */
    void invalidate(Key key);

    /** Discards all entries, and the results of all reads that are under way. */
    void invalidateAll();

    /** Discards everything that is known about a cluster that has been replaced. */
    default void forgetCluster() {
        invalidateAll();
    }

    /** Discards all entries. Idempotent; later reads go to the cluster. */
    @Override
    void close();

    /** Returns a near cache that keeps nothing: every read goes to the cluster. */
    static NearCache none(StoreConnection connection, Namespace namespace) {
        return new DirectReads(new ClusterReader(connection, namespace));
    }

    /**
     * Returns a near cache with linearizable reads. Each read asks the cluster, which answers "unchanged" instead of sending the
     * value again. This saves bytes, but no requests.
     */
    static NearCache validated(StoreConnection connection, Namespace namespace, NearLimits limits) {
        return new ValidatedNearCache(connection, namespace, new NearEntries(limits));
    }

    /**
     * Returns a near cache that serves entries from memory if they were current at most {@code bound} ago. If it cannot prove
     * that, it reads from the cluster. The caller makes it an observer of a watch of the namespace.
     *
     * @param bound longer than the servers' {@code concord.watch.progress-millis}; otherwise hardly anything is served from
     *     memory
     * @param nanos a clock that never goes back, such as {@link System#nanoTime}
     */
    static BoundedNearCache bounded(
            StoreConnection connection, Namespace namespace, NearLimits limits, Duration bound, LongSupplier nanos) {
        return new BoundedNearCache(
                new ClusterReader(connection, namespace), new NearEntries(limits), new Freshness(bound, nanos));
    }
}
