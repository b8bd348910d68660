package io.concord.cli.dev.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Additional environment variables and JVM arguments for the nodes of a cluster.
 *
 * @param environment variables for every node; they override the cluster's own
 * @param nodeEnvironment variables by node id; they override {@code environment}
 * @param jvmArguments arguments for the JVM of every node
 */
public record LaunchOptions(
        Map<String, String> environment, Map<String, Map<String, String>> nodeEnvironment, List<String> jvmArguments) {
    /** No additional variables or arguments. */
    public static final LaunchOptions NONE = new LaunchOptions(Map.of(), Map.of(), List.of());

    private static final List<String> JVM_VARIABLES =
            List.of("JVM_ARGS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC\\b");

    /** Copies the collections. */
    public LaunchOptions {
        environment = Map.copyOf(environment);
        nodeEnvironment = Map.copyOf(nodeEnvironment);
        jvmArguments = List.copyOf(jvmArguments);
    }

    /**
     * Returns the options for a quick start with little memory: the quick compiler (C1) alone, and the serial collector. A JVM refuses
     * two collectors, so one in these variables replaces it.
     */
    public static LaunchOptions forDevelopment(Map<String, String> variables) {
        var quick = NONE.withJvmArguments("-XX:TieredStopAtLevel=1");
        var namesCollector = JVM_VARIABLES.stream()
                .anyMatch(name ->
                        COLLECTOR.matcher(variables.getOrDefault(name, "")).find());
        return namesCollector ? quick : quick.withJvmArguments("-XX:+UseSerialGC");
    }

    /** Returns these options with a variable for every node. */
    public LaunchOptions withEnvironment(String name, String value) {
        return new LaunchOptions(with(environment, name, value), nodeEnvironment, jvmArguments);
    }

    /** Returns these options with a variable for one node. */
    public LaunchOptions withNodeEnvironment(String nodeId, String name, String value) {
        Map<String, String> ofNode = with(nodeEnvironment.getOrDefault(nodeId, Map.of()), name, value);
        return new LaunchOptions(environment, with(nodeEnvironment, nodeId, ofNode), jvmArguments);
    }

    /** Returns these options with more JVM arguments. No argument may contain a blank, because Liberty splits them at blanks. */
    public LaunchOptions withJvmArguments(String... more) {
        var all = new ArrayList<>(jvmArguments);
        all.addAll(List.of(more));
        return new LaunchOptions(environment, nodeEnvironment, all);
    }

    private static <V> Map<String, V> with(Map<String, V> map, String name, V value) {
        var changed = new HashMap<>(map);
        changed.put(name, value);
        return changed;
    }
}
