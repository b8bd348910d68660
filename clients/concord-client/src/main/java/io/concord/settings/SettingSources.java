package io.concord.settings;

import io.concord.core.format.SavedText;
import io.concord.core.protocol.Spelling;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The sources of settings: the application's properties, the JVM's system properties, the environment variables, and a file on
 * the class path. Unknown variables are reported only if they begin with {@code CONCORD_CLIENT_}: others may belong to a server
 * or to Kubernetes. Unknown system properties are not reported, because all applications of the JVM share them.
 */
final class SettingSources {
    static final String FILE = "concord.properties";
    private static final String PREFIX = "concord.";
    private static final String VARIABLE_PREFIX = "CONCORD_CLIENT_";

    /** The key of the setting for the time to live of one cache. */
    private static final Pattern TTL = Pattern.compile("concord\\.client\\.caches\\.(.+)\\.time-to-live");

    private final Properties properties;
    private final Properties system;
    private final Map<String, String> variables;
    private final Properties file;
    private final List<String> problems = new ArrayList<>();

    /** A value, and its source for messages. */
    record Found(Object value, String place) {}

    private SettingSources(Properties properties, Properties system, Map<String, String> variables) {
        this.properties = properties;
        this.system = system;
        this.variables = variables;
        this.file = new Properties();
    }

    /** Returns sources in which every setting has its default. */
    static SettingSources none() {
        return new SettingSources(new Properties(), new Properties(), Map.of());
    }

    static SettingSources of(
            Properties properties, Properties system, Map<String, String> variables, ClassLoader loader) {
        var sources = new SettingSources(properties, system, variables);
        sources.readFile(loader);
        sources.reportUnknown();
        return sources;
    }

    /** Returns all problems that were found so far. */
    List<String> problems() {
        return problems;
    }

    void report(String problem) {
        problems.add(problem);
    }

    Optional<Found> property(ClientKey key) {
        return found(properties.get(key.key()), "property " + key.key());
    }

    Optional<Found> systemProperty(ClientKey key) {
        return found(system.getProperty(key.key()), "system property " + key.key());
    }

    Optional<Found> variable(ClientKey key) {
        return key.variables().stream()
                .filter(variables::containsKey)
                .findFirst()
                .flatMap(name -> found(variables.get(name), "variable " + name));
    }

    Optional<Found> inFile(ClientKey key) {
        return found(file.get(key.key()), key.key() + " in " + FILE);
    }

    /** Returns a value from any source except the application's properties. */
    Optional<Found> ambient(ClientKey key) {
        return systemProperty(key).or(() -> variable(key)).or(() -> inFile(key));
    }

    Optional<Found> anywhere(ClientKey key) {
        return property(key).or(() -> ambient(key));
    }

    /** Returns a numeric setting. Reports a value that is out of bounds, and returns the default instead. */
    long number(ClientKey key) {
        var found = anywhere(key);
        long standard = key.standard().orElseThrow();
        if (found.isEmpty()) {
            return standard;
        }
        try {
            long number = Long.parseLong(found.get().value().toString());
            if (number >= key.min() && number <= key.max()) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, like a number out of bounds.
        }
        report(found.get().place() + " is '" + found.get().value() + "'; it must be a number between " + key.min()
                + " and " + key.max());
        return standard;
    }

    /** Returns the times to live that are set for single caches, by cache name. */
    Map<String, Found> ttls() {
        var ttls = new HashMap<String, Found>();
        file.forEach((key, value) -> addTtl(ttls, key, value, key + " in " + FILE));
        system.forEach((key, value) -> addTtl(ttls, key, value, "system property " + key));
        properties.forEach((key, value) -> addTtl(ttls, key, value, "property " + key));
        return ttls;
    }

    private static void addTtl(Map<String, Found> ttls, Object key, Object value, String place) {
        var ttl = TTL.matcher(key.toString());
        if (ttl.matches()) {
            found(value, place).ifPresent(found -> ttls.put(ttl.group(1), found));
        }
    }

    private static Optional<Found> found(@Nullable Object value, String place) {
        var given = value instanceof String text ? text.strip() : value;
        return given == null || given.equals("") ? Optional.empty() : Optional.of(new Found(given, place));
    }

    private void readFile(ClassLoader loader) {
        try (var in = loader.getResourceAsStream(FILE)) {
            if (in != null) {
                file.load(new StringReader(text(in.readAllBytes())));
            }
        } catch (IOException | IllegalArgumentException e) {
            report(FILE + " on the class path cannot be read: " + e.getMessage());
        }
    }

    /** Decodes UTF-8; if that fails, ISO 8859-1, the old encoding of properties files. */
    private static String text(byte[] bytes) {
        try {
            return SavedText.decode(bytes);
        } catch (IOException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private void reportUnknown() {
        var keys = ClientKey.all().map(ClientKey::key).toList();
        reportUnknown(properties.keySet(), PREFIX, keys, "property ");
        reportUnknown(file.keySet(), PREFIX, keys, "in " + FILE + ": ");
        reportUnknown(
                variables.keySet(),
                VARIABLE_PREFIX,
                ClientKey.all().flatMap(key -> key.variables().stream()).toList(),
                "variable ");
    }

    private void reportUnknown(Iterable<?> names, String prefix, List<String> known, String place) {
        var unknown = new TreeSet<String>();
        for (var name : names) {
            if (name instanceof String text
                    && text.startsWith(prefix)
                    && !known.contains(text)
                    && !TTL.matcher(text).matches()) {
                unknown.add(text);
            }
        }
        for (var name : unknown) {
            report(place + name + " is not a setting of the client"
                    + Spelling.nearest(name, known)
                            .map(nearest -> "; did you mean " + nearest + "?")
                            .orElse("; see docs/client-configuration.md for all of them"));
        }
    }
}
