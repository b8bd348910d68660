package io.concord.spring.boot.internal.config;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Logs entries that have no effect, at the start and when a change adds one. It names keys and properties, never values. */
final class ConfigReport {
    private static final System.Logger LOG = System.getLogger(ConfigReport.class.getName());
    private static final Pattern LIKE_A_FILE = Pattern.compile("(?i).*\\.(ya?ml|properties)");
    private static final Pattern WITH_A_PROPERTY = Pattern.compile("=|:\\s");
    private static final Pattern READ_BEFORE_THE_IMPORT =
            Pattern.compile("spring\\.(config\\.import|profiles\\.(active|include|default|group))\\b.*");

    private Set<String> logged = Set.of();

    void log(Collection<ImportedPrefix> prefixes, ConfigState state, ConfigurableEnvironment environment) {
        var findings = new LinkedHashMap<String, Level>();
        for (var prefix : prefixes) {
            if (prefix.entries().isEmpty() && !prefix.isStale()) {
                findings.put(
                        "there are no entries below '" + prefix.config().prefix()
                                + "'; check spring.config.import, spring.application.name and the namespace",
                        prefix.resource().canBeMissing() ? Level.INFO : Level.WARNING);
            }
        }
        var sources = state.in(environment);
        sources.remove(ConfigState.DECRYPTED);
        var lookup = new ConfigState.Lookup(sources);
        for (var source : sources) {
            var own = state.sources().get(source.getName());
            if (own != null) {
                addUnused(own, findings);
                addOverridden(own, lookup, state, findings);
            }
        }
        findings.forEach((finding, level) -> {
            if (!logged.contains(finding)) {
                LOG.log(level, finding.replaceAll("\\p{Cntrl}", "?"));
            }
        });
        logged = findings.keySet();
    }

    private static void addUnused(MapPropertySource source, Map<String, Level> findings) {
        for (var name : source.getPropertyNames()) {
            var entry = OriginLookup.getOrigin(source, name);
            if (READ_BEFORE_THE_IMPORT.matcher(name).matches()) {
                findings.put(entry + " cannot set " + name + "; set it in a local file or a variable", Level.WARNING);
            } else if (LIKE_A_FILE.matcher(name).matches()
                    && WITH_A_PROPERTY
                            .matcher(String.valueOf(source.getProperty(name)))
                            .find()) {
                findings.put(
                        entry + " is one property. To have it read as a file, name it application.yaml or"
                                + " application.properties, directly below the prefix",
                        Level.WARNING);
            }
        }
    }

    /** Returns a name and those that replace it if it is a list or part of one, because a list comes from one source. */
    private static List<String> spellingsOfList(String name) {
        var list = name.replaceFirst("\\[\\d+].*", "");
        return List.of(name, list, list + "[0]");
    }

    private static void addOverridden(
            MapPropertySource source, ConfigState.Lookup lookup, ConfigState state, Map<String, Level> findings) {
        var byWinner = new TreeMap<String, Set<String>>();
        for (var name : source.getPropertyNames()) {
            lookup.source(spellingsOfList(name))
                    .filter(winner -> !state.sources().containsKey(winner.getName()))
                    .ifPresent(winner -> byWinner.computeIfAbsent(
                                    OriginLookup.getOrigin(source, name) + " is overridden by " + winner.getName(),
                                    line -> new TreeSet<>())
                            .add(name));
        }
        byWinner.forEach((line, names) -> findings.put(line + ", so it has no effect on " + names, Level.WARNING));
    }
}
