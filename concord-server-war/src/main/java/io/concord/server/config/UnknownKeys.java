package io.concord.server.config;

import io.concord.core.protocol.Spelling;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reports unknown settings that look like Concord's, so that a misspelled setting is not silently replaced by its default. */
final class UnknownKeys {
    /** Variables of the command line and the client, which may be set in the shell that starts a server. */
    private static final Set<String> CLIENT_VARIABLES = Set.of(
            "CONCORD_ENDPOINTS",
            "CONCORD_TOKEN",
            "CONCORD_TOKEN_FILE",
            "CONCORD_CA_FILE",
            "CONCORD_PROFILE",
            "CONCORD_PROFILES",
            "CONCORD_HOME",
            "CONCORD_DEBUG");

    /** Settings of the client and of the source for MicroProfile Config, which another application of the server may use. */
    private static final List<String> LIBRARY_PREFIXES =
            List.of("CONCORD_CLIENT_", "concord.client.", "CONCORD_CONFIG_", "concord.config.");

    /** Variables that Kubernetes sets in every container for a Service called concord or concord-…. */
    private static final Pattern SERVICE_LINK = Pattern.compile(
            "CONCORD_(\\w+_)?SERVICE_(HOST|PORT(_\\w+)?)" + "|CONCORD_(\\w+_)?PORT_\\d+_(TCP|UDP|SCTP)(_\\w+)?");

    private static final Pattern SERVICE_LINK_URL = Pattern.compile("(tcp|udp|sctp)://.*");

    private UnknownKeys() {}

    static void report(ConfigValues values) {
        var names = new TreeSet<String>();
        values.names().forEach(names::add);
        for (var name : names) {
            if (name.startsWith("CONCORD_")) {
                if (!isServiceLink(name, values)) {
                    report(name, ConfigKey::environmentName, values);
                }
            } else if (name.startsWith("concord.") && !names.contains(ConfigKey.environmentName(name))) {
                // Keys that are derived from an environment variable are skipped: the variable itself is checked.
                report(name, ConfigKey::key, values);
            }
        }
    }

    private static boolean isServiceLink(String name, ConfigValues values) {
        if (SERVICE_LINK.matcher(name).matches()) {
            return true;
        }
        // Only with a URL as value, so that a misspelled ..._PORT of Concord is still reported.
        var url = name.endsWith("_PORT") ? values.optional(name) : Optional.<String>empty();
        return url.filter(text -> SERVICE_LINK_URL.matcher(text).matches()).isPresent();
    }

    private static void report(String name, Function<ConfigKey, String> form, ConfigValues values) {
        var known = Arrays.stream(ConfigKey.values()).map(form).toList();
        if (known.contains(name)
                || CLIENT_VARIABLES.contains(name)
                || LIBRARY_PREFIXES.stream().anyMatch(name::startsWith)) {
            return;
        }
        values.problems()
                .add(name + " is not a setting of Concord"
                        + Spelling.nearest(name, known)
                                .map(nearest -> "; did you mean " + nearest + "?")
                                .orElse("; see concord.properties.example for all settings"));
    }
}
