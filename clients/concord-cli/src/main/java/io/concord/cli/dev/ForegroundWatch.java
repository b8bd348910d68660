package io.concord.cli.dev;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.layout.NodeLayout;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Watches a cluster that runs in the foreground: reports each node that ends, and renews the token of the printed curl commands.
 *
 * @param cluster the running cluster
 * @param terminal receives the reports
 */
record ForegroundWatch(LocalCluster cluster, Terminal terminal) {
    private static final Duration TOKEN_REFRESH = QuickStart.TOKEN_VALIDITY.dividedBy(2);

    /**
     * Waits until all nodes have ended and returns a failure code. Ctrl-C does not get here: it ends the JVM, and a shutdown hook
     * stops the nodes.
     */
    int untilAllEnd() {
        announceStop();
        var exits = cluster.layout().nodes().stream().map(this::announceEnd).toArray(CompletableFuture<?>[]::new);
        var allEnded = CompletableFuture.allOf(exits);
        while (!isDone(allEnded)) {
            new QuickStart(cluster.layout()).refreshAuthHeader();
        }
        if (!cluster.isClosing()) {
            terminal.warn("all nodes have ended; the data is in "
                    + cluster.layout().directory() + ". Start them again with 'concord dev"
                    + (cluster.layout().embedded() ? " --embedded'" : "'"));
        }
        return ExitCodes.FAILED;
    }

    private static boolean isDone(CompletableFuture<Void> allEnded) {
        try {
            allEnded.get(TOKEN_REFRESH.toSeconds(), TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException stillRunning) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("watching the nodes failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private CompletableFuture<Void> announceEnd(NodeLayout node) {
        return cluster.exit(node.id()).thenAccept(exitCode -> {
            if (!cluster.isClosing()) {
                terminal.warn("node " + node.id() + " ended with exit code " + exitCode + "; its log: "
                        + cluster.files(node.id()).consoleLog());
            }
        });
    }

    private void announceStop() {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            if (cluster.layout().nodes().stream().anyMatch(node -> cluster.isRunning(node.id()))) {
                                terminal.print("Stopping the nodes ...");
                            }
                        },
                        "announce-stop"));
    }
}
