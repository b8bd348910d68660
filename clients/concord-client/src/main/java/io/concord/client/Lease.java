package io.concord.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A time to live that several entries share, and that the client renews. Write entries with {@link Ttl#of(Lease)}. They are
 * deleted together when the lease ends.
 */
public interface Lease extends AutoCloseable {
    /** Returns the number by which the cluster knows the lease. */
    long id();

    /** Returns whether the lease certainly exists. */
    default boolean isAlive() {
        return !remaining().isZero();
    }

    /** Returns for how long the lease certainly exists, even if it is not renewed any more. */
    Duration remaining();

    /**
     * Returns a future that completes when the lease is lost: the cluster has ended it, or did not answer for two thirds of its
     * time to live. The last third is left to stop the work that depends on the lease. Never completes if the lease is closed
     * before.
     */
    CompletableFuture<Void> lost();

    /** Ends the lease and deletes its entries. If the cluster does not answer in time, the client goes on trying in the background. */
    @Override
    void close();
}
