package io.concord.server.raft.node;

import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.raft.replica.SnapshotInterval;
import io.concord.raft.storage.Disk;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.FileDisk;
import io.concord.raft.storage.ForeignDataException;
import io.concord.raft.storage.StorageDamagedException;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.member.NewerFormatException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Opens the data directory of a node and restores its replica, or explains why that is not possible. */
final class DataDirectory {
    private static final System.Logger LOG = System.getLogger(DataDirectory.class.getName());
    private static final int SNAPSHOT_SPREAD = 4;

    private DataDirectory() {}

    static DurableStorage open(NodeConfig config, FormatVersions versions, LongConsumer syncNanos) {
        var directory = config.dataDir().resolve("raft");
        var earlier = directory.resolve(config.nodeId() + ".log");
        if (Files.exists(earlier)) {
            throw new NodeStartException(
                    earlier
                            + " is a log of an old Concord release, which this release cannot read. Copy"
                            + " the entries out with the old release, move the directory away, and found a new cluster",
                    new FileAlreadyExistsException(earlier.toString()));
        }
        try {
            return open(config, new FileDisk(directory), versions, syncNanos);
        } catch (IOException e) {
            throw unusable(directory.toString(), e);
        }
    }

    /** Opens the storage on the given disk. */
    static DurableStorage open(NodeConfig config, Disk disk, FormatVersions versions, LongConsumer syncNanos) {
        try {
            var storage = DurableStorage.open(
                    disk,
                    new DurableStorage.Origin(config.nodeId(), UUID.randomUUID(), config.bootstrap()),
                    DurableStorage.Options.DEFAULT.as(versions).timingSyncs(syncNanos));
            storage.reports().forEach(report -> LOG.log(Level.WARNING, report));
            config.bootstrapFile().ifPresent(file -> deleteBootstrapFile(file, storage));
            return storage;
        } catch (StorageDamagedException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw unusable(disk.name(), e);
        }
    }

    /** The storage now records whether this member is a founder. A later, empty data directory must not found a cluster. */
    private static void deleteBootstrapFile(Path file, DurableStorage storage) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            storage.close();
            throw new NodeStartException(
                    "the node cannot delete " + file + " (concord.cluster.bootstrap-file), which would found an empty"
                            + " cluster after the loss of all disks. Delete the file, and start the node again",
                    e);
        }
    }

    /** Returns the line for the log of a node that starts without data. */
    static String describeEmpty(NodeConfig config) {
        return "the data directory is empty: this node "
                + (config.bootstrap()
                        ? "founds cluster " + config.clusterName() + " with the other members"
                        : "joins cluster " + config.clusterName()
                                + " as a learner, without a vote, until it has caught up and is promoted");
    }

    /**
     * Restores the member of a node.
     *
     * @throws NodeStartException if the data is damaged, or if this release cannot read it
     */
    static <T> T restore(NodeConfig config, Supplier<T> member) {
        try {
            return member.get();
        } catch (NewerFormatException e) {
            throw new NodeStartException(e.getMessage() + ", so it cannot read what is in " + config.dataDir()
                    + ". Start the release that ran here before, or a newer one");
        } catch (FormatException e) {
            throw new NodeStartException(
                    "the state in " + config.dataDir() + " cannot be restored: " + e.getMessage()
                            + ". Move the directory away and start the node with an empty one; it copies everything from"
                            + " its peers",
                    e);
        } catch (StorageDamagedException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the configured size of the log between two snapshots, reduced at random by up to a quarter, so that not all members
     * need the space for a snapshot at the same time.
     */
    static SnapshotInterval snapshotInterval(NodeConfig config, LongSupplier stateBytes) {
        var raft = config.raft();
        double share = 1 - Math.random() / SNAPSHOT_SPREAD;
        return new SnapshotInterval(
                (long) (share * raft.snapshotLogBytes()), raft.logGrowsWithState() ? share : 0, stateBytes);
    }

    private static NodeStartException unusable(String directory, IOException e) {
        return new NodeStartException(
                "the data directory " + directory + " cannot be used: " + e.getMessage()
                        + ". No other node may use this directory, and the server must be allowed to write to it",
                e,
                !(e instanceof ForeignDataException || e instanceof AccessDeniedException));
    }
}
