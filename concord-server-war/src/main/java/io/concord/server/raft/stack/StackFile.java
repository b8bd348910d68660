package io.concord.server.raft.stack;

import io.concord.core.format.SavedText;
import io.concord.server.config.Discovery;
import io.concord.server.config.Member;
import io.concord.server.config.NodeConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The JGroups stack: an XML file in which values of {@link NodeConfig} replace {@code ${concord.…}}. JGroups itself replaces only
 * system properties, which two nodes in one server would have to share.
 */
final class StackFile {
    /** The placeholder for a whole XML element; all others stand for the value of an attribute. */
    private static final String DISCOVERY = "${concord.discovery}";

    private static final String BIND_ADDRESS = "concord.bind-address";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(concord\\.[a-z-]+)}");

    private static final Pattern DECLARED_ENCODING =
            Pattern.compile("^(<\\?xml[^>]*?)\\s+encoding=(\"[^\"]*\"|'[^']*')");

    private final NodeConfig config;

    StackFile(NodeConfig config) {
        this.config = config;
    }

    /**
     * Returns the stack with all placeholders replaced.
     *
     * @throws IllegalArgumentException if a placeholder is unknown, or if there is none for the configured discovery
     */
    InputStream open() throws IOException {
        return new ByteArrayInputStream(fill(read(config.raft().stack())).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the text of a stack file without its encoding declaration, because the text is passed on in UTF-8. */
    static String read(Path file) throws IOException {
        return DECLARED_ENCODING.matcher(SavedText.read(file)).replaceFirst("$1");
    }

    /** Returns whether the stack uses the configured address of the node. An operator's own stack may set another one. */
    boolean listensAsConfigured() throws IOException {
        return read(config.raft().stack()).contains("${" + BIND_ADDRESS + "}");
    }

    /**
     * Returns whether the node listens at all its addresses. JGroups refuses the wildcard in a file, so the stack has loopback
     * instead, and the caller must set the address of the transport.
     */
    boolean listensEverywhere() {
        return config.address().isWildcard() && config.self().advertised().isPresent();
    }

    String fill(String template) {
        var method = config.raft().discovery().method();
        if (!template.contains(DISCOVERY) && !(config.raft().discovery() instanceof Discovery.Listed)) {
            throw new IllegalArgumentException(
                    "it has a discovery protocol of its own, but concord.cluster.discovery is '" + method
                            + "'; replace that protocol by " + DISCOVERY
                            + " or set concord.cluster.discovery to static");
        }
        var values = values();
        return PLACEHOLDER
                .matcher(template.replace(DISCOVERY, DiscoveryElement.of(config)))
                .replaceAll(match -> {
                    var value = values.get(match.group(1));
                    if (value == null) {
                        throw new IllegalArgumentException(config.raft().stack() + " uses the unknown placeholder "
                                + match.group() + "; the known names are " + values.keySet());
                    }
                    return Matcher.quoteReplacement(DiscoveryElement.escaped(value));
                });
    }

    private Map<String, String> values() {
        var members = config.members();
        var failureMillis = config.raft().failureTimeout().toMillis();
        return Map.of(
                "concord.node-id",
                config.nodeId(),
                "concord.members",
                members.stream().map(Member::id).collect(Collectors.joining(",")),
                BIND_ADDRESS,
                listensEverywhere() ? "LOOPBACK" : config.address().bareHost(),
                "concord.bind-port",
                Integer.toString(config.address().port()),
                "concord.initial-hosts",
                DiscoveryElement.listedHosts(config),
                "concord.failure-timeout-millis",
                Long.toString(failureMillis),
                "concord.heartbeat-interval-millis",
                Long.toString(failureMillis / 4));
    }
}
