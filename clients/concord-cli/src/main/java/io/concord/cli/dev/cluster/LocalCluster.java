package io.concord.cli.dev.cluster;

import io.concord.cli.console.AtExit;
import io.concord.cli.dev.keys.TokenMinter;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.NodeFiles;
import io.concord.cli.dev.layout.NodeLayout;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A cluster whose nodes this JVM starts as processes. It stops them in {@link #close}, after a failed start, and when the JVM
 * ends, unless they were {@linkplain #release released}. Thread-safe.
 */
public final class LocalCluster implements AutoCloseable {
    /** Default time for nodes to stop. */
    public static final Duration STOP_TIMEOUT = GracefulStop.TIMEOUT;

    private final ClusterLayout layout;
    private final NodeLauncher launcher;
    private final GracefulStop stop;
    private final HealthProbe probe = new HealthProbe();
    private final NodeProcesses processes = new NodeProcesses();
    private final Thread closeAtExit = new Thread(this::stopEverything, "stop-local-cluster");

    /** Creates a cluster without additional variables or JVM arguments. */
    public LocalCluster(ClusterLayout layout) {
        this(layout, LaunchOptions.NONE);
    }

    /** Creates a cluster whose nodes get additional variables or JVM arguments. */
    public LocalCluster(ClusterLayout layout, LaunchOptions options) {
        this(layout, options, STOP_TIMEOUT, notice -> {});
    }

    /**
     * Creates a cluster with a limit on the time for nodes to stop.
     *
     * @param stopTimeout nodes that take longer to stop are killed
     * @param notices receives a message about each node that was killed
     */
    public LocalCluster(ClusterLayout layout, LaunchOptions options, Duration stopTimeout, Consumer<String> notices) {
        this.layout = layout;
        this.launcher = new NodeLauncher(layout, options);
        this.stop = new GracefulStop(stopTimeout, notices);
        Runtime.getRuntime().addShutdownHook(closeAtExit);
    }

    /** Starts every node without waiting until it is ready. If one start fails, all nodes are stopped. */
    public void startAll() {
        layout.requireFreePorts();
        try {
            layout.nodes().forEach(node -> start(node.id()));
        } catch (RuntimeException e) {
            stopRunning();
            throw e;
        }
    }

    /** Starts every node and waits until all are ready. If that fails, all nodes are stopped. */
    public void startAllAndAwaitReady(Duration timeout) {
        startAll();
        try {
            awaitReady(timeout);
        } catch (RuntimeException e) {
            stopRunning();
            throw e;
        }
    }

    /**
     * Starts one node without waiting until it is ready. A node that never had data starts as a founding member. Any other node
     * does not, so that a node whose data directory was emptied has no vote.
     */
    public void start(String nodeId) {
        NodeLayout node = layout.node(nodeId);
        processes.start(nodeId, () -> {
            layout.requireFreePorts(node);
            layout.files().prepare();
            return launcher.launch(node);
        });
    }

    /** Stops one node gracefully. Does nothing if it does not run. */
    public void stop(String nodeId) {
        processes.running(nodeId).ifPresent(process -> stop.stop(Map.of(nodeId, process)));
        forget(nodeId);
    }

    /** Kills one node with SIGKILL, as a power failure would, and waits until its process has ended. */
    public void kill(String nodeId) {
        processes.running(nodeId).ifPresent(GracefulStop::kill);
        forget(nodeId);
    }

    /** Waits until every node that was started is ready. */
    public void awaitReady(Duration timeout) {
        awaitReady(timeout, progress -> {});
    }

    /** Waits until every node that was started is ready, and reports the progress of all nodes meanwhile. */
    public void awaitReady(Duration timeout, Consumer<List<NodeProgress>> progress) {
        await(
                layout.nodes().stream()
                        .filter(node -> processes.find(node.id()).isPresent())
                        .toList(),
                timeout,
                progress);
    }

    /** Waits until one node is ready. */
    public void awaitReady(String nodeId, Duration timeout) {
        await(List.of(layout.node(nodeId)), timeout, progress -> {});
    }

    /** Returns the health that a node reports now, or {@link NodeHealth.Phase#DEAD} if it does not run. */
    public NodeHealth health(String nodeId) {
        return isRunning(nodeId)
                ? probe.check(layout, layout.node(nodeId))
                : new NodeHealth(NodeHealth.Phase.DEAD, "the process does not run");
    }

    /** Returns whether the process of a node runs. */
    public boolean isRunning(String nodeId) {
        return processes.running(nodeId).isPresent();
    }

    /** Returns the process id of a node that was started and neither stopped nor killed. */
    public long pid(String nodeId) {
        return processes.get(nodeId).pid();
    }

    /** Returns a future that completes with the node's exit code when its process ends. */
    public CompletableFuture<Integer> exit(String nodeId) {
        return processes.get(nodeId).onExit().thenApply(Process::exitValue);
    }

    public ClusterLayout layout() {
        return layout;
    }

    /** Returns the HTTP endpoint of each node, running or not. */
    public List<URI> endpoints() {
        return layout.endpoints();
    }

    /** Returns the HTTP endpoint of one node. */
    public URI endpoint(String nodeId) {
        return layout.node(nodeId).endpoint();
    }

    /** Returns the paths of a node's files, such as its data and logs. */
    public NodeFiles files(String nodeId) {
        return layout.files().node(nodeId);
    }

    /** Returns a minter of tokens that this cluster trusts. The tokens stay valid after a restart in the same directory. */
    public TokenMinter tokens() {
        layout.files().prepare();
        return layout.files().tokens();
    }

    /** Returns whether the cluster is closed or released, or the JVM is ending. Nodes that end from then on do so on purpose. */
    public boolean isClosing() {
        return processes.isClosing();
    }

    /** Leaves the nodes running when this JVM ends. Another JVM can find them by their process files. */
    public void release() {
        processes.close();
        processes.forgetAll();
        AtExit.remove(closeAtExit);
    }

    /** Stops every node that still runs. No node can be started afterwards. */
    @Override
    public void close() {
        stopEverything();
        AtExit.remove(closeAtExit);
    }

    private void await(List<NodeLayout> nodes, Duration timeout, Consumer<List<NodeProgress>> progress) {
        new ReadyWait(nodes, this::health, processes, layout.files()).await(timeout, progress);
        layout.recordFounders();
    }

    private void stopEverything() {
        processes.close();
        stopRunning();
    }

    /**
     * Stops all running nodes. A process is forgotten only after it has ended; until then, the end of this JVM would still stop
     * it.
     */
    private void stopRunning() {
        Map<String, ProcessHandle> running = processes.running();
        stop.stop(running);
        layout.nodes().forEach(node -> forget(node.id()));
    }

    /** Synchronized, so that the shutdown hook does not let the JVM end while another thread has yet to delete the record. */
    private synchronized void forget(String nodeId) {
        if (processes.forget(nodeId)) {
            layout.recordFounders();
            ProcessRecord.delete(files(nodeId).process());
        }
    }
}
