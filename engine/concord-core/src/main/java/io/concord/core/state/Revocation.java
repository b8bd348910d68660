package io.concord.core.state;

import io.concord.core.model.TokenSelector;

/**
 * A revocation of tokens.
 *
 * @param id unique, never reused
 * @param deadlineMillis when the revocation is forgotten, in the cluster's time; {@link #FOREVER} for never
 */
public record Revocation(long id, TokenSelector tokens, long deadlineMillis) {
    public static final long FOREVER = Long.MAX_VALUE;

    /**
     * How much longer a revocation is kept than requested. Clocks differ, and the container therefore accepts tokens for a while
     * after they have expired.
     */
    static final long GRACE_MILLIS = 300_000;
}
