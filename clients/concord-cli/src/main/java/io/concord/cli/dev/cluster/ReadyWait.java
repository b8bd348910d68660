package io.concord.cli.dev.cluster;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.layout.ClusterDirectory;
import io.concord.cli.dev.layout.NodeLayout;
import io.concord.core.protocol.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Waits until all nodes are ready, one of them ends, or the timeout has passed. For one wait; not thread-safe. */
final class ReadyWait {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final List<NodeLayout> nodes;
    private final Function<String, NodeHealth> health;
    private final NodeProcesses processes;
    private final ClusterDirectory files;
    private final Map<String, NodeProgress> ready = new HashMap<>();
    private final long startNanos = System.nanoTime();

    ReadyWait(
            List<NodeLayout> nodes,
            Function<String, NodeHealth> health,
            NodeProcesses processes,
            ClusterDirectory files) {
        this.nodes = nodes;
        this.health = health;
        this.processes = processes;
        this.files = files;
    }

    void await(Duration timeout, Consumer<List<NodeProgress>> listener) {
        while (true) {
            requireAlive();
            List<NodeProgress> progress = ask();
            listener.accept(progress);
            if (progress.stream().allMatch(node -> node.health().isReady())) {
                return;
            }
            if (elapsed().compareTo(timeout) > 0) {
                throw timedOut(progress, timeout);
            }
            pause();
        }
    }

    private void requireAlive() {
        for (NodeLayout node : nodes) {
            Process process = processes.get(node.id());
            if (!process.isAlive()) {
                throw died(node, process.exitValue());
            }
        }
    }

    /** Asks all nodes each time, because a node that was ready may not be so any more when the last one is. */
    private List<NodeProgress> ask() {
        List<NodeProgress> progress = new ArrayList<>();
        for (NodeLayout node : nodes) {
            progress.add(ask(node));
        }
        return progress;
    }

    private NodeProgress ask(NodeLayout node) {
        var now = new NodeProgress(node, health.apply(node.id()), elapsed());
        if (!now.health().isReady()) {
            ready.remove(node.id());
            return now;
        }
        // The display keeps the time that the node took to become ready.
        return ready.computeIfAbsent(node.id(), id -> now);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Waits a moment, or until a node ends. */
    private void pause() {
        var ends = nodes.stream().map(node -> processes.get(node.id()).onExit()).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.anyOf(ends)
                    .completeOnTimeout(PAUSE, PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                    .get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot watch the nodes", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CommandFailure.local("interrupted while waiting for the cluster to be ready", e);
        }
    }

    private CommandFailure died(NodeLayout node, int exitCode) {
        return CommandFailure.local("node " + node.id() + " ended during its start with exit code " + exitCode
                + (exitCode > 128 ? " (signal " + (exitCode - 128) + ")" : "") + "." + evidence(node));
    }

    private CommandFailure timedOut(List<NodeProgress> progress, Duration timeout) {
        String nodes = progress.stream()
                .map(node -> "\n" + node.node().id() + " last reported: " + node.health()
                        + (node.health().isReady() ? "" : "." + evidence(node.node())))
                .collect(Collectors.joining());
        return CommandFailure.local("the cluster was not ready within " + Durations.text(timeout)
                + "; on a slow machine allow more with --start-timeout." + nodes);
    }

    /** Returns the lines of the log that explain a failed start. */
    private String evidence(NodeLayout node) {
        var log = new ConsoleLog(files.node(node.id()).consoleLog());
        String lines =
                log.meaningfulLines().stream().map(line -> "\n    " + line).collect(Collectors.joining());
        return (lines.isEmpty() ? " It printed nothing." : " The end of its log:" + lines) + "\n  log: " + log.file();
    }
}
