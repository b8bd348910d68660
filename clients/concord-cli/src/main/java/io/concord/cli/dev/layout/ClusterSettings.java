package io.concord.cli.dev.layout;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.dev.keys.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The settings that {@code concord dev} created a cluster with. They are stored with the data, so that the next start uses the
 * same nodes.
 *
 * @param nodes number of nodes
 * @param httpPortBase the HTTP port of the first node
 * @param clusterPortBase the cluster port of the first node
 * @param embedded whether the only node runs without Open Liberty
 */
public record ClusterSettings(int nodes, int httpPortBase, int clusterPortBase, boolean embedded) {
    /** The name of every cluster that {@code concord dev} makes. */
    public static final String CLUSTER_NAME = "concord-dev";

    /** The settings of a new cluster without options. */
    public static final ClusterSettings DEFAULT = new ClusterSettings(3, 9080, 7800);

    /** The settings of a new embedded node without options. */
    public static final ClusterSettings EMBEDDED =
            new ClusterSettings(1, DEFAULT.httpPortBase, DEFAULT.clusterPortBase, true);

    private static final int FORMAT = 1;

    /** Marks an embedded node. Releases that read only format 1 would start Open Liberty on its data. */
    private static final int FORMAT_EMBEDDED = 2;

    /** Creates the settings of a cluster of Open Liberty servers. */
    public ClusterSettings(int nodes, int httpPortBase, int clusterPortBase) {
        this(nodes, httpPortBase, clusterPortBase, false);
    }

    /** Returns the layout of a cluster with these settings. */
    public ClusterLayout layout(ClusterDirectory directory, Path libertyHome) {
        var laidOut = ClusterLayout.consecutive(nodes, httpPortBase, clusterPortBase);
        return new ClusterLayout(CLUSTER_NAME, laidOut, directory.root(), libertyHome, embedded);
    }

    /**
     * Refuses to start existing data with another kind or number of nodes.
     *
     * @param recorded the settings that the data was created with
     */
    public void requireSameNodes(ClusterSettings recorded, ClusterDirectory directory) {
        if (embedded != recorded.embedded) {
            throw CommandFailure.local("the data in " + directory.root() + " belongs to "
                    + (embedded
                            ? "a cluster of Open Liberty servers; it cannot be started with --embedded. Start it without"
                            : "an embedded node; it cannot be started with Open Liberty. Start it with")
                    + " --embedded, choose another directory with --data DIR, or delete " + directory.root()
                    + " to begin without data");
        }
        if (nodes != recorded.nodes) {
            throw CommandFailure.local("the data in " + directory.root() + " belongs to a cluster of " + recorded.nodes
                    + " nodes; it cannot be started with --nodes " + nodes + ". Start it with --nodes " + recorded.nodes
                    + ", choose another directory with --data DIR, or delete " + directory.root()
                    + " to begin without data");
        }
    }

    static Optional<ClusterSettings> read(Path file) {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw CommandFailure.local(
                    "cannot read " + file + " (" + e + "). Check the owner and the permissions of the file", e);
        }
        int format = number(file, properties, "format");
        requireFormat(file, format);
        return Optional.of(new ClusterSettings(
                number(file, properties, "nodes"),
                number(file, properties, "http-port"),
                number(file, properties, "cluster-port"),
                format == FORMAT_EMBEDDED));
    }

    void write(Path file) {
        PrivateFiles.write(
                file,
                "# Written by 'concord dev'; the data belongs to exactly these nodes.\nformat="
                        + (embedded ? FORMAT_EMBEDDED : FORMAT) + "\nnodes=" + nodes + "\nhttp-port=" + httpPortBase
                        + "\ncluster-port=" + clusterPortBase + "\n");
    }

    private static void requireFormat(Path file, int format) {
        if (format != FORMAT && format != FORMAT_EMBEDDED) {
            throw CommandFailure.local(file + " has format " + format + "; this version of concord reads format "
                    + FORMAT + " or " + FORMAT_EMBEDDED
                    + ". Use the version that wrote the file, or choose another directory with --data DIR");
        }
    }

    private static int number(Path file, Properties properties, String name) {
        String value = properties.getProperty(name, "");
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw CommandFailure.local(
                    file + " is damaged: " + name + " is '" + value
                            + "', not a number. Restore the file, or choose another" + " directory with --data DIR",
                    e);
        }
    }
}
