package io.concord.core.state;

import io.concord.core.model.Author;

/**
 * A lifetime that many entries can share.
 *
 * @param ttlMillis time to live after the lease was granted or last kept alive
 * @param deadlineMillis when the lease expires, in the cluster's time
 * @param owner the author who requested the lease
 */
public record StoredLease(long id, long ttlMillis, long deadlineMillis, Author owner) {

    StoredLease keptAliveUntil(long laterMillis) {
        return new StoredLease(id, ttlMillis, laterMillis, owner);
    }
}
