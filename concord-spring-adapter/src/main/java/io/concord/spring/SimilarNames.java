package io.concord.spring;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns if a cache has no settings, but a similar name has some, such as {@code user-names} for {@code userNames}. It warns once for each
 * configured name. Thread-safe.
 */
final class SimilarNames {
    private static final System.Logger LOG = System.getLogger(SimilarNames.class.getName());
    private static final List<String> SEPARATORS = List.of(":", "#", "@", "|", "/");

    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    void warn(Collection<String> configured, String cache) {
        for (var name : configured) {
            remedy(name, cache)
                    .filter(remedy -> warned.add(name))
                    .ifPresent(remedy -> LOG.log(
                            System.Logger.Level.WARNING,
                            "the settings of cache '" + name + "' do not reach cache '" + cache
                                    + "'; if they should, write its name as [" + remedy + "]"));
        }
    }

    private static Optional<String> remedy(String name, String cache) {
        if (letters(name).equalsIgnoreCase(letters(cache))) {
            return Optional.of(cache);
        }
        for (var separator : SEPARATORS) {
            if (cache.startsWith(name + separator)) {
                return Optional.of(name + separator + "*");
            }
            if (cache.endsWith(separator + name)) {
                return Optional.of("*" + separator + name);
            }
        }
        return Optional.empty();
    }

    private static String letters(String name) {
        return name.replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
