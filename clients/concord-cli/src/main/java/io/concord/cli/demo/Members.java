package io.concord.cli.demo;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.JsonValues;
import io.concord.cli.dev.cluster.LaunchOptions;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.NodeLayout;
import io.concord.core.protocol.Routes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Three members on Open Liberty, on free loopback ports. Their processes and files end with the demo. Thread-safe. */
final class Members implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** Kills a member when the standard input ends. Even {@code kill -9} of the demo closes that input. */
    private static final String PARENT_WATCH = "trap '' INT HUP TERM; read -r line; kill -9 \"$0\"";

    private final Folder folder;
    private final LocalCluster cluster;
    private final Map<String, Process> watches = new HashMap<>();
    private boolean isClosed;

    Members(Path libertyHome) throws IOException {
        folder = Folder.create();
        cluster = new LocalCluster(
                new ClusterLayout("concord-demo", ClusterLayout.onFreePorts(3), folder.path(), libertyHome),
                LaunchOptions.forDevelopment(System.getenv()));
    }

    /** Returns when all members are ready. */
    Store start() throws IOException, InterruptedException {
        var token = launch();
        cluster.awaitReady(START_TIMEOUT);
        return new Store(cluster.endpoints(), token);
    }

    /** Returns a token. */
    private synchronized String launch() throws IOException, InterruptedException {
        if (isClosed) {
            throw new InterruptedException();
        }
        for (var node : cluster.layout().nodes()) {
            cluster.start(node.id());
            var pid = Long.toString(cluster.pid(node.id()));
            watches.put(node.id(), new ProcessBuilder("/bin/sh", "-c", PARENT_WATCH, pid).start());
        }
        return cluster.tokens().mint("demo", TokenGroup.ADMIN, Duration.ofHours(1));
    }

    /** Returns the running member that says that it leads. */
    NodeLayout leader(Store store) throws IOException, InterruptedException {
        for (var node : cluster.layout().nodes()) {
            if (cluster.isRunning(node.id())) {
                var status = JsonValues.object(
                        store.get(node.endpoint(), Routes.CLUSTER_STATUS).body());
                if (status.getString("role", "").equals("leader")) {
                    return node;
                }
            }
        }
        throw CommandFailure.local("the cluster has no leader");
    }

    /** Ends the watch, too, because another process can get the member's process id. */
    synchronized void kill(String member) {
        cluster.kill(member);
        var watch = watches.remove(member);
        if (watch != null) {
            watch.toHandle().destroyForcibly();
            watch.onExit().join();
        }
    }

    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            List.copyOf(watches.keySet()).forEach(this::kill);
            cluster.close();
            folder.delete();
        }
    }
}
