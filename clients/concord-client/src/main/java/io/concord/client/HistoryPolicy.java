package io.concord.client;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The rule for the history of all keys with a prefix. If several policies match a key, the one with the longest prefix applies.
 * A policy needs at least one of the two limits.
 *
 * @param versions how many versions of each entry to keep, including the newest one; 0 for no history; empty for no limit
 * @param age how long to keep a version after it was replaced; empty for no limit
 */
public record HistoryPolicy(String prefix, OptionalInt versions, Optional<Duration> age) {
    public HistoryPolicy {
        if (versions.orElse(0) < 0 || (versions.isEmpty() && age.isEmpty())) {
            throw new IllegalArgumentException(
                    "the history policy for '" + prefix + "' needs at least 0 versions, an age, or both");
        }
    }

    /** Returns a policy that keeps a number of versions of each entry. */
    public static HistoryPolicy of(String prefix, int versions) {
        return new HistoryPolicy(prefix, OptionalInt.of(versions), Optional.empty());
    }

    /** Returns a policy that keeps each version for some time after it was replaced. */
    public static HistoryPolicy of(String prefix, Duration age) {
        return new HistoryPolicy(prefix, OptionalInt.empty(), Optional.of(age));
    }
}
