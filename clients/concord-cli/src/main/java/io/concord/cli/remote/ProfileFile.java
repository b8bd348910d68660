package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * Profiles, which are named clusters: a properties file with {@code NAME.endpoints}, {@code NAME.token}, {@code NAME.token-file}
 * and {@code NAME.ca-file}.
 *
 * @param file its path, even if there is no such file
 */
record ProfileFile(Path file, Properties values) {
    private static final Set<String> KEYS = Set.of("endpoints", "token", "token-file", "ca-file");

    /** Begins a path in the directory of the profiles, so that the directory can be moved. */
    private static final String OWN_DIRECTORY = "${profiles.dir}/";

    static ProfileFile at(Map<String, String> environment, AccessFiles files) {
        var given = Optional.ofNullable(environment.get("CONCORD_PROFILES")).map(Path::of);
        var file = given.orElseGet(() -> standard(environment));
        var values = new Properties();
        if (given.isPresent() || Files.exists(file)) {
            try {
                values.load(new StringReader(files.text("the profiles", file)));
            } catch (IOException | IllegalArgumentException e) {
                throw CommandFailure.unreadable("the profiles", file, e);
            }
        }
        return new ProfileFile(file, values).checked();
    }

    private static Path standard(Map<String, String> environment) {
        var configuration = environment.getOrDefault("XDG_CONFIG_HOME", "");
        var home = configuration.isEmpty()
                ? Path.of(environment.getOrDefault("HOME", environment.getOrDefault("USERPROFILE", ".")), ".config")
                : Path.of(configuration);
        return home.resolve("concord").resolve("profiles.properties");
    }

    private ProfileFile checked() {
        for (var name : values.stringPropertyNames()) {
            int dot = name.lastIndexOf('.');
            if (dot <= 0 || !KEYS.contains(name.substring(dot + 1))) {
                throw CommandFailure.local("'" + name + "' in " + file + " is not a setting of a profile; write NAME."
                        + String.join(", NAME.", new TreeSet<>(KEYS)));
            }
        }
        return this;
    }

    /** Returns the settings of a profile; empty if there is no such profile. */
    Map<String, String> find(String profile) {
        var found = new HashMap<String, String>();
        for (var key : KEYS) {
            var value = values.getProperty(profile + "." + key);
            if (value != null) {
                found.put(key, key.endsWith("-file") ? path(value.strip()) : value.strip());
            }
        }
        return found;
    }

    private String path(String text) {
        return text.startsWith(OWN_DIRECTORY)
                ? file.resolveSibling(text.substring(OWN_DIRECTORY.length())).toString()
                : text;
    }

    /**
     * Returns the settings of a profile that must exist.
     *
     * @throws CommandFailure if there is no such profile
     */
    Map<String, String> required(String profile) {
        var found = find(profile);
        if (found.isEmpty()) {
            throw CommandFailure.local("there is no profile '" + profile + "' in " + file);
        }
        return found;
    }
}
