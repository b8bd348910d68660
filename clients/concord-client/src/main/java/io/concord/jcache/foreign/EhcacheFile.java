package io.concord.jcache.foreign;

import java.util.Map;

/**
 * The contents of a configuration file of Ehcache 3.
 *
 * @param caches by their aliases
 * @param templates the templates for {@code createCache}, by the names of their caches
 * @param defaultTemplate the template for all other names
 * @param switches the statistics and management of caches that set neither
 */
public record EhcacheFile(
        Map<String, Declared> caches,
        Map<String, ForeignSettings> templates,
        ForeignSettings defaultTemplate,
        ForeignSettings switches) {
    public static final EhcacheFile NONE =
            new EhcacheFile(Map.of(), Map.of(), ForeignSettings.NONE, ForeignSettings.NONE);

    /** A cache that exists without {@code createCache}. */
    public record Declared(Class<?> keyType, Class<?> valueType, ForeignSettings settings) {}

    public ForeignSettings templateOf(String cache) {
        return templates.getOrDefault(cache, defaultTemplate);
    }
}
