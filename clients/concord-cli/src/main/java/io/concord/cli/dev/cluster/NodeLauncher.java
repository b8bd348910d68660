package io.concord.cli.dev.cluster;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.NodeFiles;
import io.concord.cli.dev.layout.NodeLayout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Starts the servers of a cluster.
 *
 * @param layout the cluster
 * @param options additional variables and JVM arguments
 */
record NodeLauncher(ClusterLayout layout, LaunchOptions options) {
    /**
     * Starts the server with SIGINT and SIGHUP ignored, like nohup. Ctrl-C and a closed terminal then reach it only as a single
     * SIGTERM from this JVM, or not at all if the cluster is detached. Ignored signals stay ignored across exec, and the JVM
     * respects that.
     */
    private static final String IGNORING_TERMINAL_SIGNALS = "trap '' INT HUP; exec \"$0\" \"$@\"";

    /** Creates the keys that the node needs, starts it and records its process. If that fails, the process is killed. */
    Process launch(NodeLayout node) {
        NodeFiles files = layout.files().node(node.id());
        Process process = layout.embedded() ? startEmbedded(node, files) : startLiberty(node, files);
        try {
            ProcessRecord.of(process.toHandle()).write(files.process());
            return process;
        } catch (RuntimeException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private Process startLiberty(NodeLayout node, NodeFiles files) {
        var installation = new ServerInstallation(layout.libertyHome());
        installation.verify();
        layout.files().makeKeys();
        PreparedStart.beside(layout.libertyHome()).fillOutput(files);
        var environment = new NodeEnvironment(layout, options)
                .of(node, layout.isFounding(node.id()), layout.credentials(node.id()), System.getenv());
        var command = List.of(installation.script().toString(), "run", ServerInstallation.SERVER_NAME);
        return start(node, files, command, environment);
    }

    private Process startEmbedded(NodeLayout node, NodeFiles files) {
        layout.files().makeTokensSecret();
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options.jvmArguments());
        command.addAll(
                List.of("-Djava.io.tmpdir=" + files.temporary(), "-cp", classPath(), EmbeddedNode.class.getName()));
        command.addAll(
                List.of(layout.directory().toString(), layout.name(), node.id(), Integer.toString(node.httpPort())));
        return start(node, files, command, NodeEnvironment.inheritable(System.getenv()));
    }

    /** Returns the class path of this JVM with absolute paths, because the node has another working directory. */
    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Process start(NodeLayout node, NodeFiles files, List<String> command, Map<String, String> environment) {
        files.prepare();
        var shell = new ArrayList<>(List.of("/bin/sh", "-c", IGNORING_TERMINAL_SIGNALS));
        shell.addAll(command);
        var builder = new ProcessBuilder(shell)
                .directory(files.root().toFile())
                .redirectErrorStream(true)
                .redirectOutput(files.consoleLog().toFile())
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw CommandFailure.local("node " + node.id() + " could not be started: " + e.getMessage(), e);
        }
    }
}
