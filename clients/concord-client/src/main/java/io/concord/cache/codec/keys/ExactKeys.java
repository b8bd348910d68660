package io.concord.cache.codec.keys;

import io.concord.settings.ClientKey;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The classes whose {@code equals} compares all their fields, as the application declares.
 *
 * @param patterns names of classes and packages; a package includes its subpackages, unless it ends with {@code .*}
 */
public record ExactKeys(List<String> patterns) {
    boolean includes(Class<?> type) {
        var name = type.getName().replace('$', '.');
        return patterns.stream()
                .map(pattern -> pattern.replace('$', '.').replace(".**", ""))
                .anyMatch(pattern -> pattern.equals(name)
                        || pattern.equals(type.getPackageName() + ".*")
                        || (type.getPackageName() + ".").startsWith(pattern + "."));
    }

    /** Returns the line of a properties file that also declares these classes. */
    String lineWith(Collection<String> classes) {
        return Stream.concat(patterns.stream(), classes.stream())
                .collect(Collectors.joining(",", ClientKey.EXACT_KEYS.key() + "=", ""));
    }
}
