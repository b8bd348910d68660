package io.concord.raft.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The names of the files on a {@link FakeDisk}: the visible ones, the synced ones, and the changes between them. */
final class FakeDirectory {
    private enum NameChange {
        MADE,
        RENAMED,
        DELETED
    }

    /** A change of the directory that may not have reached the disk. */
    private record Named(NameChange change, String name, String to, FakeFile file) {
        void on(NavigableMap<String, FakeFile> names) {
            if (change != NameChange.MADE) {
                names.remove(name, file);
            }
            if (change != NameChange.DELETED) {
                names.put(to, file);
            }
        }
    }

    private final NavigableMap<String, FakeFile> durableNames = new TreeMap<>();
    private NavigableMap<String, FakeFile> names = new TreeMap<>();
    private List<Named> unsynced = new ArrayList<>();
    private boolean loseRenames;

    void loseRenames() {
        loseRenames = true;
    }

    List<String> names() {
        return List.copyOf(names.keySet());
    }

    @Nullable FakeFile get(String name) {
        return names.get(name);
    }

    FakeFile make(String name) {
        var file = new FakeFile();
        changed(new Named(NameChange.MADE, name, name, file));
        return file;
    }

    void delete(String name) {
        var file = names.get(name);
        if (file != null) {
            changed(new Named(NameChange.DELETED, name, name, file));
        }
    }

    void rename(String from, String to) throws IOException {
        var file = names.get(from);
        if (file == null) {
            throw new IOException("there is no " + from);
        }
        changed(new Named(NameChange.RENAMED, from, to, file));
    }

    /** Returns the file with this name, which is created if necessary. Its name is on disk from now on. */
    FakeFile durable(String name) {
        var file = names.computeIfAbsent(name, made -> new FakeFile());
        durableNames.put(name, file);
        return file;
    }

    void forget(String name) {
        names.remove(name);
        durableNames.remove(name);
    }

    void sync() {
        var kept = new ArrayList<Named>();
        for (var change : unsynced) {
            if (isLost(change)) {
                kept.add(change);
            } else {
                change.on(durableNames);
            }
        }
        unsynced = kept;
    }

    /** Loses a random part of the changes that were not synced, also in the files. */
    void losePower(Random random) {
        for (var change : unsynced) {
            if (random.nextBoolean() && !isLost(change)) {
                change.on(durableNames);
            }
        }
        unsynced = new ArrayList<>();
        names = new TreeMap<>(durableNames);
        names.values().forEach(file -> file.losePower(random));
    }

    private boolean isLost(Named change) {
        return loseRenames && change.change() == NameChange.RENAMED;
    }

    private void changed(Named change) {
        change.on(names);
        unsynced.add(change);
    }
}
