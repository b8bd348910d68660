package io.concord.cli.dev.cluster;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.dev.layout.ClusterDirectory;
import io.concord.embedded.EmbeddedConcord;
import java.nio.file.Path;

/** The process of an embedded node. It runs until SIGTERM. The process of a command never loads the embedded server. */
public final class EmbeddedNode {
    private EmbeddedNode() {}

    /** Runs the node. The arguments are the data directory of the cluster, its name, the id of the node, and the HTTP port. */
    public static void main(String[] arguments) throws InterruptedException {
        var directory = new ClusterDirectory(Path.of(arguments[0]));
        var files = directory.node(arguments[2]);
        try {
            var store = EmbeddedConcord.builder()
                    .directory(files.data())
                    .port(Integer.parseInt(arguments[3]))
                    .setting("concord.cluster.name", arguments[1])
                    .setting("concord.node.id", arguments[2])
                    .setting(
                            "concord.tokens.secret-file",
                            directory.tokensSecret().toString())
                    .setting("concord.audit.file", files.auditLog().toString())
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(store::close, "stop-embedded-node"));
            System.out.println("The embedded node listens at " + store.endpoint());
        } catch (IllegalArgumentException | IllegalStateException e) {
            // ConsoleLog finds the line by its beginning.
            System.err.println("Error: " + e.getMessage());
            System.exit(ExitCodes.FAILED);
        }
        // The threads of the server are daemons.
        Thread.currentThread().join();
    }
}
