package io.concord.server.launch;

import io.concord.server.config.ConfigKey;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings that MicroProfile Config will give to the node, for an installation that sets them in the environment and in
 * {@code JVM_ARGS}. This class does not imitate the other sources of Open Liberty. It only notices that they are in use.
 *
 * @param properties the system properties in {@code JVM_ARGS}, which override the environment
 * @param defaults the default values of the variables in server.xml
 */
record EarlySettings(Map<String, String> properties, Map<String, String> environment, Map<String, String> defaults) {
    private static final String SETTINGS = "concord[._]|mp[._]jwt[._]|certificates[._]directory";

    /** Names that add a source, or change how values and paths are read. */
    private static final String SOURCES =
            "mp[._]config[._]|smallrye[._]|config_ordinal|bootstrap\\.include|keystore_password"
                    + "|logins[._]file|server_working_dir|user\\.dir|java\\.security\\.(properties|manager)|enable_fips";

    private static final String ANY = SETTINGS + "|" + SOURCES + "|java\\.io\\.tmpdir|java\\.net\\.|jdk\\.net\\.";

    private static final Predicate<String> SETTING = finds("^(" + SETTINGS + ")");
    private static final Predicate<String> SOURCE = finds("^(" + SOURCES + ")");
    private static final Predicate<String> RELEVANT_NAME = finds("^(" + ANY + ")");
    private static final Predicate<String> RELEVANT_OPTION = finds("-D[\"']?(" + ANY + ")|\\$");
    private static final Predicate<String> OPTIONS_FILE =
            finds("(^|\\s)[\"']?(@|-XX:VMOptionsFile|-Xoptionsfile|-Xbootclasspath|-javaagent)");
    private static final Predicate<String> RELEVANT_XML = finds(
            "<(include|appProperties|classloader|!DOCTYPE)\\b|[\"']global[\"']|\\bname\\s*=\\s*[\"'](" + ANY + ")");

    private static final Pattern DEFAULT =
            Pattern.compile("<variable name=\"([a-z.-]+)\" defaultValue=\"([^\"&]*)\"/>");
    private static final String SHIPPED_INCLUDE = "<include location=\"${logins.file}\"/>";

    /** Returns the settings; empty if only Open Liberty can tell them. */
    static Optional<EarlySettings> read(ServerFiles files, Map<String, String> environment, List<String> jvmArguments)
            throws IOException {
        var settings = new EarlySettings(properties(jvmArguments), environment, defaults(files));
        var isUnknown = hasSettings(files)
                || jvmArguments.stream().anyMatch(OPTIONS_FILE)
                || environment.entrySet().stream()
                        .filter(variable -> variable.getKey().matches(".*JAVA_(TOOL_)?OPTIONS"))
                        .map(Map.Entry::getValue)
                        .anyMatch(RELEVANT_OPTION.or(OPTIONS_FILE))
                || Stream.concat(environment.keySet().stream(), settings.properties.keySet().stream())
                        .anyMatch(SOURCE)
                || !settings.names().stream().filter(SETTING).allMatch(settings::isPlain);
        return isUnknown ? Optional.empty() : Optional.of(settings);
    }

    Optional<String> value(String name) {
        return Stream.of(properties.get(name), environment.get(variable(name)), defaults.get(name))
                .filter(Objects::nonNull)
                .findFirst();
    }

    List<String> names() {
        return Stream.of(properties, environment, defaults)
                .flatMap(source -> source.keySet().stream())
                .toList();
    }

    /** Leaves out the values, which can be secrets. */
    @Override
    public String toString() {
        return names().toString();
    }

    /** Returns false for an unusual spelling of a variable, for an expression, and for a pipe, which can be read only once. */
    private boolean isPlain(String name) {
        var value = value(name).orElse("");
        var file = new File(value.strip());
        return (!environment.containsKey(name) || name.equals(variable(name)))
                && !value.contains("$")
                && (!file.exists() || file.isFile() || file.isDirectory());
    }

    private static boolean hasSettings(ServerFiles files) throws IOException {
        var besideDefaults = DEFAULT.matcher(files.serverXml()).replaceAll("").replace(SHIPPED_INCLUDE, "");
        return files.hasOtherSources()
                || RELEVANT_XML.test(besideDefaults + files.otherXml())
                || files.jvmOptions().stream().anyMatch(RELEVANT_OPTION.or(OPTIONS_FILE))
                || files.propertyNames().stream().anyMatch(RELEVANT_NAME);
    }

    private static Map<String, String> properties(List<String> jvmArguments) {
        var properties = new HashMap<String, String>();
        for (var argument : jvmArguments) {
            if (argument.startsWith("-D")) {
                var parts = argument.substring(2).split("=", 2);
                properties.put(parts[0], parts.length > 1 ? parts[1] : "");
            }
        }
        return properties;
    }

    private static Map<String, String> defaults(ServerFiles files) throws IOException {
        var defaults = new HashMap<String, String>();
        DEFAULT.matcher(files.serverXml())
                .results()
                .forEach(variable -> defaults.put(
                        variable.group(1),
                        variable.group(2)
                                .replace("${server.config.dir}", files.server().toString())
                                .replace("${server.output.dir}", files.output().toString())));
        return defaults;
    }

    private static String variable(String name) {
        return ConfigKey.environmentName(name);
    }

    private static Predicate<String> finds(String pattern) {
        return Pattern.compile(pattern, Pattern.CASE_INSENSITIVE).asPredicate();
    }
}
