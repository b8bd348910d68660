package io.concord.server.raft.node;

import static java.util.function.Predicate.not;
import static org.awaitility.Awaitility.await;

import io.concord.server.TestAuthority;
import io.concord.server.raft.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes in processes of their own, which can be killed. Closing kills those that still run. */
final class ProcessCluster implements AutoCloseable {
    private final String directory;
    private final NodeProcess.DiskKind disk;
    private final List<Integer> ports;
    private final List<String> ids;
    private final Map<String, ChildNode> running = new LinkedHashMap<>();
    private final Map<String, List<String>> tlsArguments = new HashMap<>();

    /** @param directory under {@code target}; it is emptied */
    ProcessCluster(String directory, int size, NodeProcess.DiskKind disk) throws IOException {
        this.directory = directory;
        this.disk = disk;
        this.ports = TestNodes.ports(size);
        this.ids = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
        TestNodes.empty(Path.of("target", directory));
        Files.createDirectories(Path.of("target", directory));
    }

    List<String> ids() {
        return ids;
    }

    /** Makes the nodes that start from now on use TLS. */
    void useTls() {
        var authority = new TestAuthority("ours");
        for (var id : ids) {
            var certificates = authority.certificates(Path.of("target", directory, "tls"), id, authority);
            tlsArguments.put(id, NodeProcess.arguments(certificates));
        }
    }

    void start(String id) throws IOException {
        var arguments = new ArrayList<>(NodeProcess.arguments(id, ports, directory, disk));
        arguments.addAll(tlsArguments.getOrDefault(id, List.of()));
        running.put(id, ChildNode.start(arguments, log(id)));
    }

    /** Returns the file with everything that the processes of a node have logged. */
    Path log(String id) {
        return Path.of("target", directory, id + ".log");
    }

    /** Starts the nodes that do not run, and waits until all follow a leader. */
    void startAll() throws IOException {
        for (var id : ids) {
            if (!running.containsKey(id)) {
                start(id);
            }
        }
        leader();
    }

    ChildNode node(String id) {
        return Objects.requireNonNull(running.get(id), id);
    }

    /** Kills the nodes at the same time. */
    void kill(List<String> ids) {
        ids.forEach(id -> node(id).kill());
        for (var id : ids) {
            node(id).awaitEnd();
            running.remove(id);
        }
    }

    /** Lets a node leave the cluster like a server that is shut down, and ends its process. */
    void stop(String id) {
        node(id).ask("close").join();
        kill(List.of(id));
    }

    /** Deletes the data of a stopped node. */
    void wipe(String id) throws IOException {
        TestNodes.empty(TestNodes.config(id, ports, directory).dataDir());
    }

    /** Waits until all running nodes follow the same leader, and returns its id. */
    String leader() {
        return await().pollDelay(Duration.ZERO)
                .atMost(NodeCluster.TIMEOUT)
                .until(
                        () -> running.values().stream()
                                .map(node -> node.ask("leader").join())
                                .distinct()
                                .collect(Collectors.joining(" ")),
                        running::containsKey);
    }

    List<String> followers() {
        var leader = leader();
        return running.keySet().stream().filter(not(leader::equals)).toList();
    }

    /** Returns the entries of a node after a linearizable read, by key. */
    Map<String, String> entries(String id) {
        node(id).ask("get", "any").join();
        return Stream.of(node(id).ask("copy").join().split(" ", -1))
                .filter(not(String::isEmpty))
                .map(entry -> entry.split("=", 2))
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1]));
    }

    /** Returns which of these entries are missing or different, and on which running node. */
    List<String> lost(Map<String, String> acknowledged) {
        leader();
        var lost = new ArrayList<String>();
        for (var id : running.keySet()) {
            var missing = new HashMap<>(acknowledged);
            missing.entrySet().removeAll(entries(id).entrySet());
            missing.keySet().forEach(key -> lost.add(key + " at " + id));
        }
        return lost;
    }

    @Override
    public void close() {
        kill(List.copyOf(running.keySet()));
    }
}
