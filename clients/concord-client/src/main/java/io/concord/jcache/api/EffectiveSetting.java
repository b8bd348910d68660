package io.concord.jcache.api;

/**
 * A setting as a cache applies it, see {@link ConcordCache#effectiveSettings}.
 *
 * @param value as a properties file has it, such as {@code 1h} or {@code never}. A size is in bytes, and a limit of 0 is none. The times
 *     of the application's own expiry policy are the word {@code by} and the name of its class
 * @param origin the property or variable that has decided, such as {@code concord.cache.preset}; {@code application} for code or another
 *     provider's configuration; or {@code default}
 */
public record EffectiveSetting(String value, String origin) {
    @Override
    public String toString() {
        return value + " (" + origin + ")";
    }
}
