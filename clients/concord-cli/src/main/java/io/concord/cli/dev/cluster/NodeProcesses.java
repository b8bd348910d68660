package io.concord.cli.dev.cluster;

import io.concord.cli.console.CommandFailure;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The server processes that this JVM started and has to stop, by node id. Thread-safe. */
final class NodeProcesses {
    private static final long END_SECONDS_MAX = 5;

    private final Map<String, Process> processes = new LinkedHashMap<>();
    private boolean closing;

    /** Starts and registers a process in one step, so that none can start unnoticed while all are being stopped. */
    synchronized void start(String nodeId, Supplier<Process> launch) {
        if (closing) {
            throw CommandFailure.local("node " + nodeId + " cannot be started: the cluster is being stopped");
        }
        Process process = processes.get(nodeId);
        if (process != null && isAlive(process)) {
            throw CommandFailure.local(
                    "node " + nodeId + " is already running (pid " + process.pid() + "); stop it first");
        }
        processes.put(nodeId, launch.get());
    }

    /** Returns the process of a node that was started, even if it has ended since. */
    synchronized Optional<Process> find(String nodeId) {
        return Optional.ofNullable(processes.get(nodeId));
    }

    Process get(String nodeId) {
        return find(nodeId)
                .orElseThrow(() -> CommandFailure.local("node " + nodeId + " was not started, or was stopped"));
    }

    Optional<ProcessHandle> running(String nodeId) {
        return find(nodeId).filter(NodeProcesses::isAlive).map(Process::toHandle);
    }

    synchronized Map<String, ProcessHandle> running() {
        Map<String, ProcessHandle> running = new LinkedHashMap<>();
        processes.keySet().forEach(id -> running(id).ifPresent(process -> running.put(id, process)));
        return running;
    }

    /** Forgets a node that has ended. Returns false if it still runs or was never started. */
    synchronized boolean forget(String nodeId) {
        Process process = processes.get(nodeId);
        if (process == null || isAlive(process)) {
            return false;
        }
        awaitEnd(process);
        return processes.remove(nodeId, process);
    }

    /**
     * Waits until the operating system has removed the process. Until then, an ended process may still hold its ports for a
     * moment.
     */
    private static void awaitEnd(Process process) {
        try {
            process.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void forgetAll() {
        processes.clear();
    }

    /** Prevents any further start. */
    synchronized void close() {
        closing = true;
    }

    synchronized boolean isClosing() {
        return closing;
    }

    /**
     * Returns whether a process runs, by the same test as {@link GracefulStop}. {@link Process#isAlive} stays true for an ended
     * process until the JVM has collected it.
     */
    private static boolean isAlive(Process process) {
        return ProcessRecord.isRunning(process.toHandle());
    }
}
