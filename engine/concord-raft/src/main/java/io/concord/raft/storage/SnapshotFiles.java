package io.concord.raft.storage;

import io.concord.core.format.FormatException;
import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.SnapshotMark;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the newest snapshot. The previous one is deleted only after the new one is on disk under its final name. */
final class SnapshotFiles {
    private final Disk disk;
    private final FormatVersions known;
    private final List<SnapshotSource> opened = new ArrayList<>();
    private @Nullable SnapshotMark newest;

    /** Finds the newest snapshot and deletes the files that a killed process has left behind. */
    SnapshotFiles(Disk disk, FormatVersions known) throws IOException {
        this.disk = disk;
        this.known = known;
        for (var name : disk.list()) {
            if (name.endsWith(SnapshotFormat.TEMPORARY_SUFFIX)) {
                disk.delete(name);
            }
        }
        var name = disk.list().stream()
                .filter(SnapshotFormat::isName)
                .max(String::compareTo)
                .orElse(null);
        if (name != null) {
            try (var source = open(name)) {
                this.newest = source.mark();
            }
            deleteAllBut(name);
        }
    }

    @Nullable SnapshotMark newest() {
        return newest;
    }

    /** @throws IllegalArgumentException if there is a newer snapshot */
    void requireNotOlder(SnapshotMark mark) {
        if (newest != null && mark.index() < newest.index()) {
            throw new IllegalArgumentException(
                    "the snapshot at " + mark.index() + " is older than the one at " + newest.index());
        }
    }

    /** Replaces the newest snapshot by a complete and synced file. This is on disk when the method returns. */
    void put(String temporaryName, SnapshotMark mark) throws IOException {
        var name = SnapshotFormat.name(mark.index());
        disk.rename(temporaryName, name);
        disk.sync();
        newest = mark;
        deleteAllBut(name);
    }

    /** @throws IllegalStateException if there is no snapshot */
    SnapshotMark requireOne() {
        if (newest == null) {
            throw new IllegalStateException("there is no snapshot");
        }
        return newest;
    }

    SnapshotSource open() throws IOException {
        var source = open(SnapshotFormat.name(requireOne().index()));
        opened.removeIf(SnapshotSource::isClosed);
        opened.add(source);
        return source;
    }

    /** See {@link DurableStorage#replacedSnapshotBytes}. */
    long replacedBytes() {
        return opened.stream()
                .filter(source -> !source.isClosed()
                        && source.mark().index() < requireOne().index())
                .mapToLong(SnapshotSource::totalBytes)
                .max()
                .orElse(0);
    }

    private SnapshotSource open(String name) throws IOException {
        try {
            var source = SnapshotSource.open(disk, name, known);
            if (!SnapshotFormat.name(source.mark().index()).equals(name)) {
                source.close();
                throw new FormatException(
                        "its content is the snapshot at " + source.mark().index());
            }
            return source;
        } catch (FormatException e) {
            throw new StorageDamagedException(disk.name() + "/" + name, e);
        }
    }

    private void deleteAllBut(String kept) throws IOException {
        for (var name : disk.list()) {
            if (SnapshotFormat.isName(name) && !name.equals(kept)) {
                disk.delete(name);
            }
        }
    }
}
