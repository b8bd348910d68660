package io.concord.cache.local.subscription;

/**
 * The result of a linearizable request for a call without a lease.
 *
 * @param term that of a leader after the call began; 0 if the cluster has no notices
 * @param isValid whether the call may use the values
 */
public record Proof(long term, boolean isValid) {
    /** No answer had all invalidations. */
    static final Proof NONE = new Proof(0, false);
}
