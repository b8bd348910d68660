package io.concord.server.config;

/**
 * Limits for one identity, so that no caller can use up the capacity for all. 0 means no limit.
 *
 * @param requestsPerSecond at this node
 * @param bytesPerSecond of request and response bodies together at this node
 * @param burstSeconds the allowance of this many seconds may be used at once
 * @param watchersMax open at once at this node
 * @param leasesMax alive at once in the cluster
 */
public record IdentityLimits(
        long requestsPerSecond, long bytesPerSecond, int burstSeconds, int watchersMax, int leasesMax) {}
