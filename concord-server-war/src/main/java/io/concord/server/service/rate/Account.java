package io.concord.server.service.rate;

import io.github.bucket4j.Bucket;
import org.jspecify.annotations.Nullable;

/**
 * The remaining rate limits of one identity. A request is admitted while anything is left. Its cost is subtracted
 * afterwards and may overdraw the account. So a request that is larger than the whole limit is possible now and then, and the
 * rate still holds in the long run. Thread-safe.
 */
public final class Account {
    /** The account of identities without a rate limit. */
    public static final Account UNLIMITED = new Account(null, null);

    private final @Nullable Bucket requests;
    private final @Nullable Bucket bytes;

    Account(@Nullable Bucket requests, @Nullable Bucket bytes) {
        this.requests = requests;
        this.bytes = bytes;
    }

    /** Subtracts further requests that arrived in one HTTP request. */
    public void chargeRequests(long count) {
        charge(requests, count);
    }

    /** Subtracts the bytes of a body. */
    public void chargeBytes(long count) {
        charge(bytes, count);
    }

    /** Returns whether there is a limit for bytes. */
    public boolean countsBytes() {
        return bytes != null;
    }

    /** Returns the nanoseconds until some bytes are left; 0 if there are now. */
    long nanosUntilBytes() {
        return bytes == null ? 0 : bytes.estimateAbilityToConsume(1).getNanosToWaitForRefill();
    }

    /** Subtracts a request and returns 0; if none is left, returns the nanoseconds until there is one. */
    long takeRequest() {
        return requests == null ? 0 : requests.tryConsumeAndReturnRemaining(1).getNanosToWaitForRefill();
    }

    /** Returns whether the account is as full as a new one, so that it can be forgotten. */
    boolean isFull(long requestsMax, long bytesMax) {
        return (requests == null || requests.getAvailableTokens() >= requestsMax)
                && (bytes == null || bytes.getAvailableTokens() >= bytesMax);
    }

    private static void charge(@Nullable Bucket bucket, long count) {
        if (bucket != null && count > 0) {
            bucket.consumeIgnoringRateLimits(count);
        }
    }
}
