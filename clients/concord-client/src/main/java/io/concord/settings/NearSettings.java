package io.concord.settings;

import java.time.Duration;

/**
 * The settings of the near caches.
 *
 * @param staleness how old an entry from memory may be in the mode {@link Mode#BOUNDED}
 * @param entriesMax the maximum number of entries in each cache
 * @param bytesMax the approximate maximum size of keys and values in each cache
 */
public record NearSettings(Mode mode, Duration staleness, int entriesMax, long bytesMax) {
    /** The defaults: nothing is kept in memory. */
    public static final NearSettings STANDARD = of(Mode.OFF, SettingSources.none());

    static NearSettings of(Mode mode, SettingSources sources) {
        return new NearSettings(
                mode,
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
        BOUNDED
    }
}
