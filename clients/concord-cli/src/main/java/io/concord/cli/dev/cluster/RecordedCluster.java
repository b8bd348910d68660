package io.concord.cli.dev.cluster;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.layout.ClusterLayout;
import io.concord.cli.dev.layout.NodeFiles;
import io.concord.cli.dev.layout.NodeLayout;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A cluster that another JVM started, found by its process files.
 *
 * @param layout the layout of the cluster
 */
public record RecordedCluster(ClusterLayout layout) {
    /** Additional time for the foreground command, which stops the nodes before it ends itself. */
    private static final Duration SUPERVISOR_EXTRA = Duration.ofSeconds(10);

    /**
     * The current state of a node.
     *
     * @param pid the process id; empty if the node does not run
     * @param health the health that it reports
     */
    public record NodeStatus(NodeLayout node, OptionalLong pid, NodeHealth health) {}

    /** Refuses to start a second set of servers on the same data. */
    public void requireNotRunning() {
        Map<String, ProcessHandle> running = running();
        if (!running.isEmpty()) {
            throw CommandFailure.local("a cluster is already running in " + layout.directory() + ": "
                    + running.keySet() + ". See 'concord dev status'; end it with 'concord dev stop'; or choose another"
                    + " directory and other ports with --data DIR, --http-port and --cluster-port");
        }
    }

    /**
     * Returns a new token that the cluster accepts.
     *
     * @throws CommandFailure if the node is embedded and does not run
     */
    public String token(String subject, TokenGroup group, Duration validity) {
        if (!layout.embedded()) {
            return layout.files().tokens().mint(subject, group, validity);
        }
        if (running().isEmpty()) {
            throw CommandFailure.local("the embedded node in " + layout.directory()
                    + " does not run, and only the node can create a token. Start it with 'concord dev --embedded'");
        }
        return new EmbeddedAdmin(layout).createToken(subject, group, validity);
    }

    /** Returns the state of each node, in the order of the nodes. */
    public List<NodeStatus> status() {
        var probe = new HealthProbe();
        return layout.nodes().stream().map(node -> status(node, probe)).toList();
    }

    /**
     * Stops the {@code concord dev} that watches the nodes, then the nodes that still run.
     *
     * @param notices receives a message about each process that had to be killed
     * @return the ids of the nodes that ran
     */
    public List<String> stop(Consumer<String> notices) {
        List<String> stopped = List.copyOf(running().keySet());
        supervisor()
                .ifPresent(process -> new GracefulStop(GracefulStop.TIMEOUT.plus(SUPERVISOR_EXTRA), notices)
                        .stop(Map.of("concord dev", process)));
        new GracefulStop(GracefulStop.TIMEOUT, notices).stop(running());
        layout.nodes().forEach(node -> ProcessRecord.delete(files(node).process()));
        return stopped;
    }

    private NodeStatus status(NodeLayout node, HealthProbe probe) {
        Optional<ProcessRecord> known = ProcessRecord.read(files(node).process());
        Optional<ProcessHandle> process = known.flatMap(ProcessRecord::running);
        if (process.isEmpty()) {
            String why = known.isEmpty()
                    ? "stopped"
                    : "the process ended unexpectedly; log: " + files(node).consoleLog();
            return new NodeStatus(node, OptionalLong.empty(), new NodeHealth(NodeHealth.Phase.DEAD, why));
        }
        return new NodeStatus(node, OptionalLong.of(process.get().pid()), probe.check(layout, node));
    }

    private Map<String, ProcessHandle> running() {
        Map<String, ProcessHandle> running = new LinkedHashMap<>();
        layout.nodes()
                .forEach(node -> ProcessRecord.read(files(node).process())
                        .flatMap(ProcessRecord::running)
                        .ifPresent(process -> running.put(node.id(), process)));
        return running;
    }

    /**
     * Returns the {@code concord dev} that watches the cluster. Never returns this process, which holds the lock itself during a
     * start.
     */
    private Optional<ProcessHandle> supervisor() {
        return ProcessRecord.read(layout.files().supervisor())
                .flatMap(ProcessRecord::running)
                .filter(process -> process.pid() != ProcessHandle.current().pid());
    }

    private NodeFiles files(NodeLayout node) {
        return layout.files().node(node.id());
    }
}
