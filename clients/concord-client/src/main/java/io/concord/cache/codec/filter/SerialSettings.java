package io.concord.cache.codec.filter;

import io.concord.core.model.Limits;
import java.io.ObjectInputFilter;

/**
 * The limits and the filter of Java serialization, and the provider of value formats. The limits always apply.
 *
 * @param filter classes that may be read, and with {@code !} those that may not, in the syntax of {@link
 *     ObjectInputFilter.Config#createFilter}, such as {@code com.acme.**;!com.acme.internal.*}; empty to allow only the declared
 *     types and the value types of the JDK and of common libraries. Limits in the filter apply, too
 * @param depthMax the maximum nesting depth of objects
 * @param referencesMax the maximum number of objects and references in a stream
 * @param arrayLengthMax the maximum number of elements in an array
 * @param bytesMax the maximum length of a stream in bytes
 * @param valueFormatProvider the class name of the {@link io.concord.jcache.api.ValueFormatProvider} to use; empty to use those
 *     that {@link java.util.ServiceLoader} finds
 * @param ownFilter the filter without the patterns that a framework has added
 */
public record SerialSettings(
        String filter,
        int depthMax,
        int referencesMax,
        int arrayLengthMax,
        int bytesMax,
        String valueFormatProvider,
        String ownFilter) {
    private static final SerialSettings DEFAULTS =
            new SerialSettings("", 64, 1_000_000, 8 * 1024 * 1024, Limits.VALUE_BYTES_CEILING, "");

    public SerialSettings {
        requirePositive("depth", depthMax);
        requirePositive("references", referencesMax);
        requirePositive("array length", arrayLengthMax);
        requirePositive("bytes", bytesMax);
        parse(filter);
    }

    public SerialSettings(
            String filter,
            int depthMax,
            int referencesMax,
            int arrayLengthMax,
            int bytesMax,
            String valueFormatProvider) {
        this(filter, depthMax, referencesMax, arrayLengthMax, bytesMax, valueFormatProvider, filter);
    }

    public static SerialSettings defaults() {
        return DEFAULTS;
    }

    public SerialSettings withFilter(String other) {
        return new SerialSettings(other, depthMax, referencesMax, arrayLengthMax, bytesMax, valueFormatProvider);
    }

    public SerialSettings withValueFormatProvider(String className) {
        return new SerialSettings(filter, depthMax, referencesMax, arrayLengthMax, bytesMax, className, ownFilter);
    }

    /** Notes that a framework has added the end of the filter, which is given with its leading semicolon. */
    public SerialSettings withPatternsOfFramework(String added) {
        var whole = ";" + filter;
        var own = whole.endsWith(added)
                ? whole.substring(0, whole.length() - added.length()).replaceFirst("^;+", "")
                : filter;
        return new SerialSettings(filter, depthMax, referencesMax, arrayLengthMax, bytesMax, valueFormatProvider, own);
    }

    /** Returns the configured filter; without one, a filter that leaves every class undecided. */
    ObjectInputFilter patterns() {
        return parse(filter);
    }

    /** Returns whether the configured filter or the JVM's own filter may have limits besides those here. */
    public boolean hasOtherLimits() {
        return filter.indexOf('=') >= 0 || ObjectInputFilter.Config.getSerialFilter() != null;
    }

    private static ObjectInputFilter parse(String filter) {
        // For a blank pattern, the JDK returns null instead of a filter.
        var parsed = filter.isBlank() ? null : ObjectInputFilter.Config.createFilter(filter.strip());
        return parsed == null ? info -> ObjectInputFilter.Status.UNDECIDED : parsed;
    }

    private static void requirePositive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException(
                    "limit of serialized " + name + " is " + value + "; it must be at least 1");
        }
    }
}
