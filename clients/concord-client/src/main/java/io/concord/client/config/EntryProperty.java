package io.concord.client.config;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A property that an entry defines. Spring Boot and MicroProfile Config share these rules:
 *
 * <ul>
 *   <li>A value has no byte-order mark. A value of one line has no line end, as with {@code configtree:} of Spring Boot.
 *   <li>The entry {@code database/url} defines {@code database/url} and {@code database.url}. An entry {@code database.url} overrides
 *       the second one.
 * </ul>
 *
 * @param entry the name of the entry, which is its key without the prefix
 */
public record EntryProperty(String entry, String value) {

    /**
     * Returns the properties by name, in the order of the names. A name keeps its profile, as in {@code %dev.database.url}.
     *
     * @param entries those of {@link StoredConfig#entries}, or some of them
     */
    public static Map<String, EntryProperty> of(Map<String, ConfigEntry> entries) {
        var properties = new TreeMap<String, EntryProperty>();
        // A dot sorts before a slash, so the first entry for a name is the dotted one.
        new TreeMap<>(entries).forEach((name, entry) -> {
            var property = new EntryProperty(name, withoutLineEnd(entry.text()));
            properties.put(name, property);
            properties.putIfAbsent(dotted(name), property);
        });
        return Collections.unmodifiableMap(properties);
    }

    /**
     * Returns the name with dots for slashes. Slashes in brackets or quotes stay, because they belong to the key of a map, as in {@code
     * cors[/api/**].origins}. A name with an empty part, such as the folder {@code database/}, stays as it is.
     */
    public static String dotted(String name) {
        var dotted = name.toCharArray();
        boolean isQuoted = false;
        int brackets = 0;
        for (int i = 0; i < dotted.length; i++) {
            switch (dotted[i]) {
                case '"' -> isQuoted = !isQuoted;
                case '[' -> brackets++;
                case ']' -> brackets--;
                case '/' -> {
                    if (!isQuoted && brackets <= 0) {
                        if (i == 0 || i == dotted.length - 1 || dotted[i - 1] == '.') {
                            return name;
                        }
                        dotted[i] = '.';
                    }
                }
                default -> {}
            }
        }
        return new String(dotted);
    }

    private static String withoutLineEnd(String text) {
        int end = text.indexOf('\n');
        if (end < 0 || end < text.length() - 1) {
            return text;
        }
        return text.substring(0, text.endsWith("\r\n") ? end - 1 : end);
    }

    /** Omits the value, which can be a secret. */
    @Override
    public String toString() {
        return "entry " + entry;
    }
}
