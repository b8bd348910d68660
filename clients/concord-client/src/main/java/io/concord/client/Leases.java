package io.concord.client;

import io.concord.client.internal.call.Waiting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Grants leases. */
public interface Leases {
    /**
     * Grants a lease, and renews it until it is closed.
     *
     * @param ttl how long the lease outlives the client if the client fails; at least three seconds is a good choice
     */
    default Lease grant(Duration ttl) {
        return Waiting.forChange(grantAsync(ttl));
    }

    /** Like {@link #grant}. */
    CompletableFuture<Lease> grantAsync(Duration ttl);
}
