package io.concord.settings;

import java.time.Duration;

/**
 * The limits of the near caches.
 *
 * @param staleness how old an entry from memory may be in the mode {@link Mode#BOUNDED}
 * @param entriesMax the maximum number of entries in each cache
 * @param bytesMax the approximate maximum size of keys and values in each cache
 */
public record NearSettings(Duration staleness, int entriesMax, long bytesMax) {
    public static final NearSettings STANDARD = of(SettingSources.none());

    static NearSettings of(SettingSources sources) {
        return new NearSettings(
                Duration.ofMillis(sources.number(ClientKey.NEAR_CACHE_STALENESS_MILLIS)),
                (int) sources.number(ClientKey.NEAR_CACHE_ENTRIES_MAX),
                sources.number(ClientKey.NEAR_CACHE_BYTES_MAX));
    }

    /** How reads use the entries in memory. */
    public enum Mode {
        /** Nothing is kept. */
        OFF,
        /** The cluster checks at each read whether the entry is unchanged. */
        VALIDATED,
        /** An entry from memory was current within a bound of time. */
        BOUNDED,
        /** An entry from memory is current, because the cluster recalls it before it changes. */
        COHERENT
    }
}
