package io.concord.cli.dev.layout;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.MemberCredentials;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The layout of a local cluster: its nodes with their ports, its data directory, and the server to run.
 *
 * @param name the cluster's name; members of clusters with different names ignore each other
 * @param nodes 1 to 7 nodes with distinct ids and distinct ports
 * @param directory the data directory; made absolute
 * @param libertyHome the {@code wlp} directory of the Open Liberty that contains the server {@code concord}
 * @param embedded whether the only node runs without Open Liberty; it then has no port but that for HTTP
 */
public record ClusterLayout(String name, List<NodeLayout> nodes, Path directory, Path libertyHome, boolean embedded) {
    /** Maximum number of nodes. Seven voters survive three failures; more would only make every write slower. */
    public static final int NODES_MAX = 7;

    /** This range lies below the ports that systems give to outgoing connections. */
    private static final int FREE_PORTS_FROM = 12_000;

    private static final int FREE_PORTS_TO = 19_000;
    private static final int PORT_TRIES = 100;

    /** Copies the nodes, makes the paths absolute, and refuses too many nodes or nodes with the same id or port. */
    public ClusterLayout {
        nodes = List.copyOf(nodes);
        directory = directory.toAbsolutePath().normalize();
        libertyHome = libertyHome.toAbsolutePath().normalize();
        requireCount(nodes.size());
        requireDistinctIds(nodes);
        if (!embedded) {
            requireDistinctPorts(nodes);
        }
    }

    /** Creates the layout of a cluster of Open Liberty servers. */
    public ClusterLayout(String name, List<NodeLayout> nodes, Path directory, Path libertyHome) {
        this(name, nodes, directory, libertyHome, false);
    }

    /** Returns nodes {@code n1} to {@code nN} on consecutive ports, as {@code concord dev} uses them. */
    public static List<NodeLayout> consecutive(int count, int httpPortBase, int clusterPortBase) {
        return IntStream.range(0, count)
                .mapToObj(i -> new NodeLayout("n" + (i + 1), httpPortBase + i, clusterPortBase + i))
                .toList();
    }

    /** Returns nodes on ports that are free now. The choice is random, because a node takes its ports only some seconds later. */
    public static List<NodeLayout> onFreePorts(int count) {
        return ThreadLocalRandom.current()
                .ints(PORT_TRIES, FREE_PORTS_FROM, FREE_PORTS_TO)
                .mapToObj(base -> consecutive(count, base, base + count))
                .filter(nodes -> nodes.stream()
                        .flatMap(node -> node.ports().stream())
                        .allMatch(use -> PortUse.isFree(use.port())))
                .findFirst()
                .orElseThrow(() -> CommandFailure.local("too few ports between " + FREE_PORTS_FROM + " and "
                        + FREE_PORTS_TO + " are free. Stop the processes that use them"));
    }

    /** Returns the node with this id. Throws {@link CommandFailure} with the existing ids if there is none. */
    public NodeLayout node(String id) {
        return nodes.stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> CommandFailure.local("no node '" + id + "' in cluster " + name + "; its nodes are "
                        + nodes.stream().map(NodeLayout::id).toList()));
    }

    /** Returns the HTTP endpoint of each node, in the order of the nodes. */
    public List<URI> endpoints() {
        return nodes.stream().map(NodeLayout::endpoint).toList();
    }

    /** Returns the value of {@code CONCORD_CLUSTER_MEMBERS}. */
    public String members() {
        return nodes.stream().map(NodeLayout::member).collect(Collectors.joining(","));
    }

    /** Returns the paths of the files in the data directory. */
    public ClusterDirectory files() {
        return new ClusterDirectory(directory);
    }

    /** Throws {@link CommandFailure} if another process listens on a port of the cluster. */
    public void requireFreePorts() {
        nodes.forEach(this::requireFreePorts);
    }

    /** Throws {@link CommandFailure} if another process listens on a port of the node. */
    public void requireFreePorts(NodeLayout node) {
        if (embedded) {
            node.http().requireFree();
        } else {
            node.requireFreePorts();
        }
    }

    /** Returns whether a node never had data, so that it starts as a founding member. */
    public boolean isFounding(String nodeId) {
        recordFounders();
        return files().founding().isFounding(nodeId);
    }

    /** Records the nodes that have data. Must be called whenever a node may have written its first data, or may lose its data. */
    public void recordFounders() {
        files().founding().observe(nodes, files());
    }

    /** Returns the files with which a node proves that it is a member; created or renewed if necessary. */
    public MemberCredentials credentials(String nodeId) {
        return files().certificates(name).of(nodeId);
    }

    private static void requireCount(int count) {
        if (count < 1 || count > NODES_MAX) {
            throw CommandFailure.local("a local cluster has 1 to " + NODES_MAX + " nodes, not " + count);
        }
    }

    private static void requireDistinctIds(List<NodeLayout> nodes) {
        long distinct = nodes.stream().map(NodeLayout::id).distinct().count();
        if (distinct != nodes.size()) {
            throw CommandFailure.local("node ids must differ: "
                    + nodes.stream().map(NodeLayout::id).toList());
        }
    }

    private static void requireDistinctPorts(List<NodeLayout> nodes) {
        Map<Integer, PortUse> owners = new HashMap<>();
        for (PortUse use : nodes.stream().flatMap(node -> node.ports().stream()).toList()) {
            PortUse owner = owners.putIfAbsent(use.port(), use);
            if (owner != null) {
                throw CommandFailure.local("port " + use.port() + " is used twice: by node " + owner.nodeId() + " for "
                        + owner.purpose() + " and by node " + use.nodeId() + " for " + use.purpose()
                        + ". Change one of them with " + owner.option() + " or " + use.option());
            }
        }
    }
}
