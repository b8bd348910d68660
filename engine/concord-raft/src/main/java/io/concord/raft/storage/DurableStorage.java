package io.concord.raft.storage;

import io.concord.core.format.Format;
import io.concord.core.format.FormatLevel;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Entry;
import io.concord.raft.consensus.HardState;
import io.concord.raft.consensus.RaftStorage;
import io.concord.raft.consensus.SnapshotMark;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A member's data on disk. After the first disk error every call fails, because it is no longer certain what is on disk. */
public final class DurableStorage implements RaftStorage, AutoCloseable {
    /** The size limit of the data of one entry. */
    public static final int ENTRY_BYTES_MAX = LogRecord.DATA_BYTES_MAX;

    private static final System.Logger LOG = System.getLogger(DurableStorage.class.getName());

    /**
     * Sizes, formats, and a listener for syncs.
     *
     * @param segmentBytes size of a file of the log, unless a single entry is larger
     * @param cacheBytes size of the newest entries that are kept in memory
     * @param syncNanos gets the duration of each sync of the log, on the thread of the storage
     * @param versions format versions to read, and those to write at each format level
     */
    public record Options(int segmentBytes, long cacheBytes, LongConsumer syncNanos, FormatVersions versions) {
        public static final Options DEFAULT = new Options(16 << 20, 16 << 20, nanos -> {}, FormatVersions.CURRENT);

        /** Returns a copy that reports the duration of each sync to this listener. */
        public Options timingSyncs(LongConsumer syncNanos) {
            return new Options(segmentBytes, cacheBytes, syncNanos, versions);
        }

        /** Returns a copy with the formats of another release. */
        public Options as(FormatVersions other) {
            return new Options(segmentBytes, cacheBytes, syncNanos, other);
        }
    }

    /** The identity of this member; an empty directory is created for it. */
    public record Origin(String memberId, UUID incarnation, boolean founder) {}

    private final Closeable lock;
    private final MemberFiles files;
    private final SnapshotFiles snapshots;
    private final SegmentedLog log;
    private final CommitMark committed;
    private final List<String> reports;
    private final Disk disk;
    private final DiskOperations operations = new DiskOperations();
    private final FormatVersions versions;
    private int formatLevel = FormatLevel.FIRST;
    private boolean closed;

    private DurableStorage(Disk disk, Closeable lock, Origin origin, Options options) throws IOException {
        this.disk = disk;
        this.versions = options.versions();
        this.lock = lock;
        // File names that a killed process created or changed last may be in the page cache only.
        disk.sync();
        ExclusionFile.requireNone(disk);
        this.files = MemberFiles.open(disk, origin);
        this.snapshots = new SnapshotFiles(disk, versions);
        var mark = new SyncMark(disk);
        this.committed = new CommitMark(disk);
        var logRecovery = new LogRecovery(disk, versions, snapshots.newest(), mark);
        this.log = new SegmentedLog(
                disk,
                options,
                () -> versions.at(formatLevel, Format.LOG_SEGMENT),
                logRecovery,
                mark,
                snapshots.newest());
        this.reports = logRecovery.notes();
    }

    /**
     * Opens a member's directory. If it is empty, creates the member's files.
     *
     * @throws IOException if the directory cannot be read or written, is in use, or belongs to another member
     * @throws StorageDamagedException if the data is damaged
     */
    public static DurableStorage open(Disk disk, Origin origin, Options options) throws IOException {
        var lock = disk.lock();
        try {
            return new DurableStorage(disk, lock, origin, options);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Returns whether the directory was empty before this start. */
    public boolean wasEmpty() {
        return files.wereMade();
    }

    /** Returns a message for the operator about each part of the log that the start cut off. These parts were never synced or acknowledged. */
    public List<String> reports() {
        return reports;
    }

    public Identity identity() {
        return files.identity();
    }

    /**
     * Stores the cluster that this member belongs to. This is final.
     *
     * @throws IllegalStateException if the member belongs to another cluster
     */
    public void adoptCluster(UUID cluster) {
        operations.check();
        files.requireNoOther(cluster);
        operations.run(() -> files.adopt(cluster));
    }

    /**
     * Stores the index up to which the log is committed. It survives a crash of the process at once, and a loss of power after
     * {@link #syncCommitted}.
     */
    public void committed(long index) {
        operations.run(() -> committed.raise(index));
    }

    /** Syncs the committed index. Costs nothing if it has not changed. */
    public void syncCommitted() {
        operations.run(committed::sync);
    }

    @Override
    public long committedIndex() {
        operations.check();
        return committed.index();
    }

    /** Prevents all later starts with this directory, because the state of this member is wrong. Thread-safe. */
    public void exclude(String why) {
        try {
            ExclusionFile.write(disk, why);
        } catch (IOException e) {
            LOG.log(Level.ERROR, "do not start this node with the data in " + disk.name() + " again: " + why, e);
        }
    }

    /** Sets the format level of the cluster, which decides the formats of new files. Initially it is the first level. */
    public void formatLevel(int level) {
        formatLevel = level;
    }

    @Override
    public HardState hardState() {
        operations.check();
        return files.vote().state();
    }

    @Override
    public void save(HardState state) {
        operations.check();
        files.vote().requireSavable(state);
        operations.run(() -> files.vote().save(state));
    }

    @Override
    public long firstIndex() {
        operations.check();
        return log.firstIndex();
    }

    @Override
    public long lastIndex() {
        operations.check();
        return log.lastIndex();
    }

    @Override
    public long termAt(long index) {
        operations.check();
        return log.termAt(index);
    }

    @Override
    public long lastTimeMillis() {
        operations.check();
        return log.lastTimeMillis();
    }

    @Override
    public List<Entry> entries(long from, long to, long bytesMax) {
        operations.check();
        log.requireThere(from);
        return operations.call(() -> log.entries(from, to, bytesMax));
    }

    @Override
    public void append(List<Entry> entries) {
        operations.check();
        log.requireAppendable(entries);
        operations.run(() -> log.append(entries));
    }

    @Override
    public void truncateFrom(long index) {
        operations.check();
        if (index <= snapshotIndex()) {
            throw new IllegalArgumentException(
                    "entry " + index + " is in the snapshot at " + snapshotIndex() + " and cannot be removed");
        }
        operations.run(() -> log.truncateFrom(index));
    }

    @Override
    public void sync() {
        operations.run(log::sync);
    }

    @Override
    public @Nullable SnapshotMark snapshot() {
        operations.check();
        return snapshots.newest();
    }

    @Override
    public void compactTo(long index) {
        operations.check();
        if (index > snapshotIndex()) {
            throw new IllegalArgumentException(
                    "entry " + index + " is not in a snapshot yet; the newest is at " + snapshotIndex());
        }
        operations.run(() -> log.compactTo(index));
    }

    /** Returns the size of the log on disk in bytes; for any thread. */
    public long logBytes() {
        return log.bytes();
    }

    /** Returns the last index in the oldest files of the log that have this many bytes together; 0 if that needs no file. */
    public long lastIndexOfOldest(long bytes) {
        operations.check();
        return log.lastIndexOfOldest(bytes);
    }

    /** Returns the size of the largest replaced snapshot that is still open. Its space is free once it is closed. */
    public long replacedSnapshotBytes() {
        return snapshots.replacedBytes();
    }

    /** Returns the free space of the disk in bytes; for any thread. */
    public long freeBytes() {
        return disk.freeBytes();
    }

    /**
     * Begins a snapshot of this member's state. Another thread may write it.
     *
     * @throws IOException if the file cannot be created; the log can still be written
     */
    public SnapshotSink beginSnapshot(SnapshotMark mark) throws IOException {
        operations.check();
        return new SnapshotSink(disk, versions.at(formatLevel, Format.SNAPSHOT_FILE), mark);
    }

    /** Replaces the previous snapshot by a finished one. */
    public void install(SnapshotSink finished) {
        operations.check();
        var mark = finished.finishedMark();
        snapshots.requireNotOlder(mark);
        operations.run(() -> {
            snapshots.put(finished.temporaryName(), mark);
            log.snapshotAt(mark);
        });
    }

    /** Opens the newest snapshot. */
    public SnapshotSource openSnapshot() {
        operations.check();
        snapshots.requireOne();
        return operations.call(snapshots::open);
    }

    /**
     * Begins to receive a peer's snapshot file of this size.
     *
     * @throws IOException if the file cannot be created; the log can still be written
     */
    public SnapshotReceiver beginReceiving(long totalBytes) throws IOException {
        operations.check();
        return new SnapshotReceiver(disk, versions, totalBytes);
    }

    /**
     * Installs the complete snapshot of a peer. The log stays if it has the snapshot's last entry; otherwise it restarts after
     * the snapshot.
     */
    public void installReceived(SnapshotReceiver complete) {
        operations.check();
        var mark = complete.mark();
        snapshots.requireNotOlder(mark);
        operations.run(() -> {
            var continuesLog = log.termAt(mark.index()) == mark.term();
            snapshots.put(complete.temporaryName(), mark);
            if (continuesLog) {
                log.snapshotAt(mark);
            } else {
                log.restartAfter(mark);
            }
        });
    }

    /** Syncs everything, unless the disk has failed, and closes the files. */
    @Override
    public void close() {
        close(!operations.hasFailed());
    }

    /** Closes the files without a sync, as if the process had died. */
    public void abandon() {
        close(false);
    }

    private void close(boolean clean) {
        if (closed) {
            return;
        }
        closed = true;
        if (clean) {
            closeQuietly(log::sync);
            closeQuietly(log::trim);
        }
        closeQuietly(() -> log.close(clean));
        closeQuietly(() -> committed.close(clean));
        closeQuietly(files.vote()::close);
        closeQuietly(lock::close);
        operations.end("it has been closed");
    }

    /** Logs an error on closing. Such an error loses nothing, because what was not synced was never acknowledged. */
    private void closeQuietly(DiskOperations.Step step) {
        try {
            step.run();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the data in " + disk.name() + " could not be closed cleanly", e);
        }
    }

    private long snapshotIndex() {
        var newest = snapshots.newest();
        return newest == null ? 0 : newest.index();
    }
}
