package io.concord.cache.near;

/**
 * The limits of a near cache.
 *
 * @param entriesMax the maximum number of entries, including absent keys
 * @param bytesMax the approximate maximum size of keys and values
 */
public record NearLimits(int entriesMax, long bytesMax) {
    public NearLimits {
        if (entriesMax < 1 || bytesMax < 1) {
            throw new IllegalArgumentException("a near cache has at most " + entriesMax + " entries and " + bytesMax
                    + " bytes; both limits must be at least 1");
        }
    }
}
