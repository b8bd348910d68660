package io.concord.cli.dev;

import io.concord.cli.console.ShellText;
import io.concord.cli.console.Terminal;
import io.concord.cli.dev.cluster.RecordedCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.NodeLayout;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How to use a local cluster: its endpoints, a token, and three requests to paste into a shell.
 *
 * @param layout the cluster
 */
record QuickStart(ClusterLayout layout) {
    /** Validity of the printed tokens. */
    static final Duration TOKEN_VALIDITY = Duration.ofHours(24);

    /**
     * Prints the instructions for a cluster that was just started.
     *
     * @param options that name the data directory in further commands; empty for the default directory
     */
    void print(Terminal terminal, boolean detached, String options) {
        String token = refreshAuthHeader();
        terminal.print("");
        terminal.print("The cluster is ready:");
        layout.nodes().forEach(node -> terminal.print("  " + describe(node)));
        terminal.print("");
        terminal.print("An admin token, valid for " + TOKEN_VALIDITY.toHours() + " hours:");
        terminal.print(export(token));
        terminal.print("");
        terminal.print("The console, where you log in with that token:");
        terminal.print("  " + layout.endpoints().get(0) + "/console/");
        terminal.print("");
        terminal.print("Try it, in any shell:");
        requests().forEach(terminal::print);
        terminal.print("");
        terminal.print(
                detached
                        ? "The cluster keeps running. Check it with 'concord dev status" + options
                                + "'; stop it with 'concord dev stop" + options + "'."
                        : "Ctrl-C stops the cluster; the data stays in " + layout.directory() + ".");
    }

    private String describe(NodeLayout node) {
        return node.id() + "  " + node.endpoint() + "  log: "
                + layout.files().node(node.id()).consoleLog();
    }

    private List<String> requests() {
        String header = "curl -i -H " + ShellText.quote("@" + layout.files().authHeader());
        String url = layout.endpoints().get(0) + "/v1/kv/greeting";
        return List.of(
                header + " -H 'Content-Type: text/plain' -X PUT --data-binary 'hello, world' " + url,
                header + " " + url,
                header + " -X DELETE " + url);
    }

    /** Returns shell commands that give access to the cluster, with a new token that the header file gets, too. */
    List<String> exports() {
        return List.of(
                // They would override or contradict the exported variables.
                "unset CONCORD_PROFILE CONCORD_TOKEN_FILE CONCORD_CA_FILE",
                "export CONCORD_ENDPOINTS="
                        + layout.endpoints().stream().map(URI::toString).collect(Collectors.joining(",")),
                export(refreshAuthHeader()));
    }

    private static String export(String token) {
        return "export CONCORD_TOKEN=" + token;
    }

    /** Writes a new token to the header file that the printed curl commands use, and returns it. */
    String refreshAuthHeader() {
        String token = new RecordedCluster(layout).token("developer", TokenGroup.ADMIN, TOKEN_VALIDITY);
        layout.files().writeAuthHeader(token);
        return token;
    }
}
