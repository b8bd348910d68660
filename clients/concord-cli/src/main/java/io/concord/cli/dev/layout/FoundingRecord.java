package io.concord.cli.dev.layout;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The ids of all nodes that have ever had data. If such a node has an empty data directory, it has lost the votes and entries
 * that the other members rely on, so it must not start as a founding member: see {@code concord.cluster.bootstrap}. The file lies
 * outside the nodes' own directories, so that it survives their loss.
 */
record FoundingRecord(Path file) {
    /** Returns whether {@link #observe} has never seen data of this node. */
    boolean isFounding(String nodeId) {
        return !read().contains(nodeId);
    }

    /** Records the nodes that have data. */
    void observe(List<NodeLayout> nodes, ClusterDirectory directory) {
        Set<String> known = read();
        var seen = new TreeSet<>(known);
        nodes.stream()
                .map(NodeLayout::id)
                .filter(id -> hasData(directory.node(id).data()))
                .forEach(seen::add);
        if (!seen.equals(known)) {
            PrivateFiles.write(file, String.join("\n", seen) + "\n");
        }
    }

    /** Returns whether the directory contains a file. Empty directories do not count as data. */
    private static boolean hasData(Path data) {
        if (!Files.isDirectory(data)) {
            return false;
        }
        try (var files = Files.walk(data)) {
            return files.anyMatch(Files::isRegularFile);
        } catch (IOException | UncheckedIOException beingWritten) {
            return true;
        }
    }

    private Set<String> read() {
        try {
            return Files.exists(file) ? Set.copyOf(Files.readAllLines(file)) : Set.of();
        } catch (IOException e) {
            throw CommandFailure.local(
                    "cannot read " + file + " (" + e + "). Check the owner and the permissions of the file", e);
        }
    }
}
