package io.concord.cli.dev.cluster;

import io.concord.cli.console.ShellText;
import io.concord.cli.dev.keys.MemberCredentials;
import io.concord.cli.dev.keys.TokenClaims;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.NodeLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates the environment variables of a node from those of this process.
 *
 * @param layout the cluster
 * @param options additional variables and JVM arguments
 */
record NodeEnvironment(ClusterLayout layout, LaunchOptions options) {
    /**
     * Prefixes of variables that a node must not inherit: settings that an earlier {@code eval "$(concord dev env)"} or another
     * server left in the user's shell, and the variable that would make Liberty look for the server elsewhere.
     */
    private static final List<String> NOT_INHERITED = List.of("CONCORD_", "MP_JWT_", "WLP_USER_DIR");

    Map<String, String> of(
            NodeLayout node, boolean founding, MemberCredentials credentials, Map<String, String> inherited) {
        var environment = inheritable(inherited);
        environment.putAll(settings(node, founding, credentials));
        // The agent inspects every class, and keeps the JVM from sharing most of them.
        environment.putIfAbsent("WLP_SKIP_BOOTSTRAP_AGENT", "true");
        addJvmArguments(environment, layout.files().node(node.id()).temporary());
        environment.putAll(options.environment());
        environment.putAll(options.nodeEnvironment().getOrDefault(node.id(), Map.of()));
        return environment;
    }

    /** Returns a copy of the variables without those that a node must not inherit. */
    static Map<String, String> inheritable(Map<String, String> variables) {
        var environment = new HashMap<>(variables);
        environment.keySet().removeIf(name -> NOT_INHERITED.stream().anyMatch(name::startsWith));
        return environment;
    }

    private Map<String, String> settings(NodeLayout node, boolean founding, MemberCredentials credentials) {
        var files = layout.files().node(node.id());
        var settings = new HashMap<String, String>();
        settings.put("JAVA_HOME", System.getProperty("java.home"));
        settings.put("WLP_OUTPUT_DIR", files.output().toString());
        settings.put("LOG_DIR", files.logs().toString());
        settings.put("CONCORD_HTTP_HOST", NodeLayout.HOST);
        settings.put("CONCORD_HTTP_PORT", Integer.toString(node.httpPort()));
        settings.put("CONCORD_HTTPS_HOST", NodeLayout.HOST);
        settings.put("CONCORD_HTTPS_PORT", Integer.toString(node.httpsPort()));
        // People read this log, and this command searches it for errors after a failed start.
        settings.put("CONCORD_LOG_CONSOLE_FORMAT", "simple");
        settings.put("CONCORD_NODE_ID", node.id());
        settings.put("CONCORD_DATA_DIR", files.data().toString());
        settings.put("CONCORD_AUDIT_FILE", files.auditLog().toString());
        settings.put("CONCORD_CLUSTER_NAME", layout.name());
        settings.put("CONCORD_CLUSTER_MEMBERS", layout.members());
        settings.put("CONCORD_CLUSTER_BOOTSTRAP", Boolean.toString(founding));
        // All passwords are in files, because dumps contain the environment of a process.
        var passwordFile = credentials.passwordFile().toString();
        settings.put("CONCORD_CLUSTER_TLS_KEYSTORE", credentials.keystore().toString());
        settings.put("CONCORD_CLUSTER_TLS_KEYSTORE_PASSWORD_FILE", passwordFile);
        settings.put("CONCORD_CLUSTER_TLS_TRUSTSTORE", credentials.truststore().toString());
        settings.put("CONCORD_CLUSTER_TLS_TRUSTSTORE_PASSWORD_FILE", passwordFile);
        settings.put("VARIABLE_SOURCE_DIRS", files.variables().toString());
        // A URL, because the server would accept no token if a path contained a blank.
        settings.put(
                "MP_JWT_VERIFY_PUBLICKEY_LOCATION",
                layout.files().publicKey().toUri().toString());
        settings.put("MP_JWT_VERIFY_ISSUER", TokenClaims.ISSUER);
        settings.put("MP_JWT_VERIFY_AUDIENCES", TokenClaims.AUDIENCE);
        settings.put("CONCORD_TOKENS_SECRET_FILE", layout.files().tokensSecret().toString());
        // Readable without a token, because a browser sends none.
        settings.put("CONCORD_OPENAPI_ROLE", "everybody");
        return settings;
    }

    /**
     * Adds our JVM arguments before the user's own, because the JVM uses the last of contradicting arguments. Each node gets its
     * own temporary directory: a server refuses data under its temporary directory, and a cluster for a trial may well be in
     * {@code /tmp}.
     *
     * @param temporary the node's temporary directory; quoted, because a shell reads the arguments in Liberty's script
     */
    private void addJvmArguments(Map<String, String> environment, Path temporary) {
        var ours = new ArrayList<>(options.jvmArguments());
        ours.add(0, ShellText.quote("-Djava.io.tmpdir=" + temporary));
        PreparedStart.beside(layout.libertyHome()).sharedClasses().ifPresent(ours::add);
        environment.merge("JVM_ARGS", String.join(" ", ours), (users, added) -> added + " " + users);
    }
}
