package io.concord.settings;

import java.util.List;

/**
 * How the values of caches are encoded and decoded.
 *
 * @param serialFilter classes that Java serialization may read, in the syntax of {@link java.io.ObjectInputFilter}; may be empty
 * @param valueFormatProvider the class name of a {@code ValueFormatProvider}; empty for those that a service loader finds
 * @param undecodableIsMiss whether an entry that this version of the application cannot decode counts as a miss
 * @param compressFromBytes the size from which values are compressed; 0 for never
 * @param exactKeys the classes and packages of keys whose {@code equals} compares all fields
 */
public record ValueSettings(
        String serialFilter,
        String valueFormatProvider,
        boolean undecodableIsMiss,
        long compressFromBytes,
        List<String> exactKeys) {
    static final String ERROR = "error";
    static final String MISS = "miss";

    public static final ValueSettings STANDARD = new ValueSettings("", "", false, 0, List.of());
}
