package io.concord.settings;

import java.time.Duration;

/**
 * The values of {@code preset=local}, which every other setting overrides. The words are those of {@link CacheOptions.Choice}. The
 * limit of 10,000 entries is the default of all local values, {@link ClientKey#NEAR_CACHE_ENTRIES_MAX}.
 */
public final class LocalPreset {
    public static final String VALUES = "LOCAL";
    public static final String ON_UNAVAILABLE = "MISS";
    public static final String CONTENTS = "PRIVATE";

    /** Applies only to local values, because an entry in the cluster may be state. */
    public static final Duration TIME_TO_LIVE = Duration.ofHours(1);

    static final boolean STATISTICS = true;

    private LocalPreset() {}
}
