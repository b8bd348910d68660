package io.concord.cache.objects;

import io.concord.cache.objects.ValueGraph.Node;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A hash of the objects at one {@link ValuePath}, with the hashes of the longer paths. It depends neither on the order of elements,
 * nor on whether equal objects are shared.
 *
 * <p>Linked objects have too many paths, so a path ends soon after it has reached only known objects. Two values are compared at
 * the paths that both have followed. An early end can therefore hide a difference, but cannot invent one.
 */
final class PathHashes {
    /** Two steps reach the id of a known object, also an embedded one. They show that a reference has changed. */
    private static final int KNOWN_STEPS_MAX = 2;

    private static final int LINKS_MIN = 100_000;
    private static final int LINKS_PER_REFERENCE = 8;

    /** Weights are multiplied along a path. Modulo a power of two, they would become zero. */
    private static final long PRIME = Integer.MAX_VALUE;

    private static final PathHashes ABSENT = new PathHashes();

    private long hash;
    private boolean isRead = true;

    /** Null if the path was not followed. */
    private @Nullable Map<String, PathHashes> byStep = Map.of();

    /** @param weights stands for the ways to each object of a path, and for the map keys on them */
    private record Reached(PathHashes path, Map<Node, Long> weights, int depth, int knownSteps) {}

    private record Compared(PathHashes one, PathHashes other, ValuePath path) {}

    private PathHashes() {}

    private PathHashes(Map<Node, Long> weights) {
        weights.forEach((node, weight) -> {
            hash = (hash + weight * residue(node.links.isEmpty() ? node.hash : node.label.hashCode())) % PRIME;
            isRead &= node.isRead;
            if (!node.links.isEmpty()) {
                byStep = null;
            }
        });
    }

    /** Needs the hashes of the nodes. Follows the paths to new objects first. */
    static PathHashes of(ValueGraph graph) {
        var start = Map.of(graph.root, 1L);
        var root = new PathHashes(start);
        var known = new HashSet<>(start.keySet());
        var toNew = new ArrayDeque<>(List.of(new Reached(root, start, 0, 0)));
        var toKnown = new ArrayDeque<Reached>();
        long linksLeft = LINKS_MIN + (long) LINKS_PER_REFERENCE * graph.references();
        while (root.isRead && linksLeft > 0 && !(toNew.isEmpty() && toKnown.isEmpty())) {
            var reached = (toNew.isEmpty() ? toKnown : toNew).remove();
            linksLeft -= reached.weights().keySet().stream()
                    .mapToInt(node -> node.links.size())
                    .sum();
            var byStep = new HashMap<String, PathHashes>();
            follow(reached).forEach((step, weights) -> {
                var path = new PathHashes(weights);
                byStep.put(step, path);
                if (path.isRead && path.byStep == null) {
                    int knownSteps = known.addAll(weights.keySet()) ? 0 : reached.knownSteps() + 1;
                    if (knownSteps <= KNOWN_STEPS_MAX) {
                        (knownSteps == 0 ? toNew : toKnown)
                                .add(new Reached(path, weights, reached.depth() + 1, knownSteps));
                    }
                }
            });
            reached.path().byStep = byStep;
        }
        return root;
    }

    private static Map<String, Map<Node, Long>> follow(Reached reached) {
        var byStep = new TreeMap<String, Map<Node, Long>>();
        reached.weights().forEach((node, weight) -> {
            for (var link : node.links) {
                long factor = link.key() == null ? 1 : residue(link.key().hash + reached.depth());
                byStep.computeIfAbsent(link.step(), first -> new HashMap<>())
                        .merge(link.target(), weight * factor % PRIME, (one, other) -> (one + other) % PRIME);
            }
        });
        return byStep;
    }

    private static long residue(long hash) {
        return Math.floorMod(GraphHash.mixed(hash), PRIME);
    }

    /** Returns the shortest paths first. */
    Set<String> differences(PathHashes other) {
        var paths = new LinkedHashSet<String>();
        var open = new ArrayDeque<>(List.of(new Compared(this, other, ValuePath.ROOT)));
        while (!open.isEmpty()) {
            var next = open.remove();
            if (!next.one().isRead || !next.other().isRead) {
                continue;
            }
            if (next.one().hash != next.other().hash) {
                paths.add(next.path().toString());
            }
            var ones = next.one().byStep;
            var others = next.other().byStep;
            if (ones != null && others != null) {
                var steps = new TreeSet<>(ones.keySet());
                steps.addAll(others.keySet());
                steps.forEach(step -> open.add(new Compared(
                        ones.getOrDefault(step, ABSENT),
                        others.getOrDefault(step, ABSENT),
                        next.path().then(step))));
            }
        }
        return paths;
    }
}
