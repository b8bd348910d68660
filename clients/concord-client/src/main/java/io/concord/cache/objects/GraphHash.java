package io.concord.cache.objects;

import io.concord.cache.objects.ValueGraph.Node;
import io.concord.core.format.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Hashes a {@link ValueGraph} in a fixed number of passes. For one use by one thread.
 *
 * <p>A node that leads to no cycle has the hash of its text and its parts, so a shared object counts like a copy. The other nodes
 * get numbers, and the result covers all references between them. So different graphs have different hashes, whatever the numbers are.
 *
 * <p>Equal graphs need equal numbers, but a hash table has another order in each JVM. So its elements are sorted by a <i>colour</i>,
 * which stands for their own data and that of their neighbours. Elements of one colour can give equal graphs different hashes.
 */
final class GraphHash {
    /** Each round lets a colour cover the neighbours at one more node's distance. */
    private static final int ROUNDS_MAX = 32;

    private final MessageDigest sha = Sha256.newDigest();

    /** The nodes that lead to a cycle, and those whose parts are being hashed. */
    private final IdentityHashMap<Node, Vertex> cyclic = new IdentityHashMap<>();

    private static final class Vertex {
        final Node node;
        final Iterator<Node> unvisited;

        /** The parts that lead to a cycle. */
        List<Vertex> targets = List.of();

        long colour;
        long neighbours;
        long number = -1;

        Vertex(Node node) {
            this.node = node;
            this.unvisited = node.parts.iterator();
        }
    }

    private GraphHash() {}

    /** Also sets the hash of each node. */
    static long of(Node root) {
        var graph = new GraphHash();
        graph.hashNodes(root);
        var start = graph.cyclic.get(root);
        if (start == null) {
            return root.hash;
        }
        for (int round = 0; round < ROUNDS_MAX && graph.hasTies(); round++) {
            graph.refineColours();
        }
        return graph.hashReferences(numbered(start));
    }

    private void hashNodes(Node root) {
        var open = new ArrayDeque<>(List.of(cyclic.computeIfAbsent(root, Vertex::new)));
        while (!open.isEmpty()) {
            var unvisited = open.element().unvisited;
            if (!unvisited.hasNext()) {
                finish(open.pop());
                continue;
            }
            var part = unvisited.next();
            if (part.hash == 0 && !cyclic.containsKey(part)) {
                open.push(cyclic.computeIfAbsent(part, Vertex::new));
            }
        }
    }

    private void finish(Vertex vertex) {
        var node = vertex.node;
        var hashes = new long[node.parts.size()];
        var targets = new ArrayList<Vertex>();
        for (int i = 0; i < hashes.length; i++) {
            var target = cyclic.get(node.parts.get(i));
            if (target == null) {
                hashes[i] = node.parts.get(i).hash;
            } else {
                targets.add(target);
            }
        }
        if (!node.isOrdered) {
            Arrays.sort(hashes);
        }
        node.hash = hash(sha, node.text, hashes);
        vertex.colour = node.hash;
        vertex.targets = targets;
        if (targets.isEmpty()) {
            cyclic.remove(node);
        }
    }

    private boolean hasTies() {
        return cyclic.values().stream()
                .filter(vertex -> !vertex.node.isOrdered)
                .anyMatch(table -> table.targets.stream()
                                .map(element -> element.colour)
                                .distinct()
                                .count()
                        < table.targets.size());
    }

    private void refineColours() {
        for (var vertex : cyclic.values()) {
            for (int i = 0; i < vertex.targets.size(); i++) {
                var target = vertex.targets.get(i);
                int place = vertex.node.isOrdered ? i + 1 : 1;
                vertex.neighbours += mixed(target.colour + place);
                target.neighbours += mixed(vertex.colour - place);
            }
        }
        cyclic.values().forEach(vertex -> vertex.colour = mixed(vertex.colour + vertex.neighbours));
    }

    /** Hash tables come last, because their elements, or the keys of their entries, may have numbers by then. */
    private static List<Vertex> numbered(Vertex start) {
        start.number = 0;
        var numbered = new ArrayList<>(List.of(start));
        var open = new ArrayDeque<>(numbered);
        while (!open.isEmpty()) {
            var vertex = open.pop();
            if (!vertex.node.isOrdered) {
                vertex.targets.sort(Comparator.<Vertex>comparingLong(element -> element.colour)
                        .thenComparingLong(element -> element.targets.get(0).number));
            }
            for (var target : vertex.targets) {
                if (target.number < 0) {
                    target.number = numbered.size();
                    numbered.add(target);
                    if (target.node.isOrdered) {
                        open.addFirst(target);
                    } else {
                        open.addLast(target);
                    }
                }
            }
        }
        return numbered;
    }

    private long hashReferences(List<Vertex> numbered) {
        var all = LongStream.builder();
        for (var vertex : numbered) {
            all.add(vertex.node.hash).add(vertex.targets.size());
            var numbers = vertex.targets.stream().mapToLong(target -> target.number);
            (vertex.node.isOrdered ? numbers : numbers.sorted()).forEachOrdered(all);
        }
        return hash(sha, "cyclic graph", all.build().toArray());
    }

    static long mixed(long number) {
        long product = (number ^ (number >>> Integer.SIZE)) * 0x9E3779B97F4A7C15L;
        return product ^ (product >>> Integer.SIZE);
    }

    /** Uses SHA-256, so that no user can choose a text that looks like the old one. */
    static long hash(MessageDigest sha, String text, long... parts) {
        var bytes = ByteBuffer.allocate(Integer.BYTES + Long.BYTES * parts.length + Character.BYTES * text.length());
        bytes.putInt(parts.length);
        for (long part : parts) {
            bytes.putLong(part);
        }
        bytes.asCharBuffer().put(text);
        return ByteBuffer.wrap(sha.digest(bytes.array())).getLong();
    }
}
