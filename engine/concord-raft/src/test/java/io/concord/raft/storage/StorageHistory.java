package io.concord.raft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.format.FormatVersions;
import io.concord.raft.consensus.Entry;
import io.concord.raft.consensus.HardState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Random;
import java.util.function.Consumer;

/** A random history: everything that a member does to its storage, with crashes between and during the operations. */
final class StorageHistory {
    private static final DurableStorage.Options OPTIONS =
            new DurableStorage.Options(700, 500, nanos -> {}, FormatVersions.CURRENT);

    private final Random random;
    private final FakeDisk disk = new FakeDisk();
    private final StorageModel model = new StorageModel();
    private DurableStorage storage;
    private int restarts;
    private int written;
    private boolean failing;

    /** @param flaw plants a fault in the disk, if there is to be one */
    StorageHistory(long seed, Consumer<FakeDisk> flaw) throws IOException {
        this.random = Storages.random(seed);
        flaw.accept(disk);
        this.storage = firstOpen();
    }

    /** Runs the history and returns the number of restarts. */
    long run(int steps) throws IOException {
        for (var step = 0; step < steps; step++) {
            if (random.nextInt(12) == 0) {
                disk.failAfter(random.nextInt(12));
            }
            try {
                step();
                model.done();
            } catch (UncheckedIOException e) {
                requirePoisonedAfter(e);
                restart();
            }
        }
        disk.heal();
        restart();
        storage.close();
        return restarts;
    }

    /** Runs until the disk fails at this operation, then checks what is left. Returns false if the disk never failed. */
    boolean runUntilFailure(int steps, int operation) throws IOException {
        failing = true;
        disk.failAfter(operation);
        for (var step = 0; step < steps; step++) {
            try {
                step();
                model.done();
            } catch (UncheckedIOException e) {
                requirePoisonedAfter(e);
                restart();
                return true;
            }
        }
        return false;
    }

    /** Opens the storage for the first time. If the power fails before the directory is complete, it counts as empty. */
    private DurableStorage firstOpen() throws IOException {
        while (random.nextInt(3) == 0) {
            disk.failAfter(random.nextInt(12));
            try {
                DurableStorage.open(disk, Storages.ALICE, OPTIONS);
            } catch (IOException e) {
                // Expected: the disk was told to fail.
            }
            disk.crash(random);
        }
        return DurableStorage.open(disk, Storages.ALICE, OPTIONS);
    }

    private void step() throws IOException {
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4, 5 -> append();
            case 6, 7, 8, 9 -> sync();
            case 10, 11 -> truncate();
            case 12, 13 -> save();
            case 14 -> snapshot();
            case 15 -> storage.compactTo(random.nextLong(model.snapshotIndex() + 1));
            case 16 -> receive();
            case 17 -> adopt();
            case 18 -> model.requireSame(storage);
            default -> restartUnlessFailing();
        }
    }

    /** Restarts only if no failure is planned, because a restart repairs the disk. */
    private void restartUnlessFailing() throws IOException {
        if (!failing) {
            restart();
        }
    }

    private void append() {
        var added = new ArrayList<Entry>();
        var term = model.lastTerm();
        for (var i = random.nextInt(5); i >= 0; i--) {
            term = Math.max(1, term + (random.nextInt(4) == 0 ? 1 : 0));
            added.add(entry(model.lastIndex() + added.size() + 1, term));
        }
        model.append(added);
        storage.append(added);
    }

    private Entry entry(long index, long term) {
        var kind = Entry.Kind.of(random.nextInt(4));
        return new Entry(
                index,
                term,
                Storages.timeMillis(index, term),
                kind == null ? Entry.Kind.NOOP : kind,
                ("write " + written++ + "x".repeat(random.nextInt(200))).getBytes(UTF_8));
    }

    private void sync() {
        storage.sync();
        model.synced();
    }

    /** Removes a random part of the entries after the snapshot. */
    private void truncate() {
        var from = model.snapshotIndex() + 1;
        if (model.lastIndex() >= from) {
            var index = from + random.nextLong(model.lastIndex() - from + 1);
            model.truncating(index);
            storage.truncateFrom(index);
        }
    }

    private void save() {
        var next = new HardState(
                model.state().term() + random.nextInt(3), random.nextBoolean() ? "bob" + random.nextInt(100) : null);
        model.saving(next);
        storage.save(next);
    }

    private void adopt() {
        if (!model.hasCluster()) {
            model.adopting(Storages.CLUSTER);
            storage.adoptCluster(Storages.CLUSTER);
        }
    }

    private void snapshot() {
        var index = model.snapshotIndex() + random.nextLong(model.lastIndex() - model.snapshotIndex() + 1);
        if (index == model.snapshotIndex()) {
            return;
        }
        var mark = Storages.mark(index, model.termAt(index));
        SnapshotSink sink;
        try {
            sink = storage.beginSnapshot(mark);
            sink.stream().write(("state " + index).getBytes(UTF_8));
            sink.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        model.installing(mark);
        storage.install(sink);
    }

    /** Installs a peer's snapshot, which has either the entries of this log or another history. */
    private void receive() throws IOException {
        var index = model.snapshotIndex() + 1 + random.nextInt(30);
        var agrees = index <= model.lastIndex() && random.nextBoolean();
        var history = new ArrayList<Entry>();
        for (var i = 1L; i <= index; i++) {
            history.add(entry(i, agrees ? model.termAt(i) : model.lastTerm() + 1));
        }
        var mark = Storages.mark(index, history.get(history.size() - 1).term());
        var file = Storages.snapshotFile(mark.index(), mark.term(), "state " + index);
        SnapshotReceiver receiver;
        try {
            receiver = Storages.receive(storage, file, 50);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        model.receiving(mark, history);
        storage.installReceived(receiver);
    }

    /** Checks that calls still fail when the disk works again, unless only the writer of a snapshot has failed. */
    private void requirePoisonedAfter(UncheckedIOException failure) {
        if (String.valueOf(failure.getMessage()).startsWith("storage has failed")) {
            disk.heal();
            assertThatThrownBy(storage::sync).hasMessageContaining("storage has failed");
            assertThatThrownBy(storage::lastIndex).hasMessageContaining("storage has failed");
            assertThatThrownBy(() -> storage.save(new HardState(1_000_000, "bob")))
                    .hasMessageContaining("storage has failed");
        }
    }

    /** Restarts until the recovery succeeds, which may be interrupted as well. */
    private void restart() throws IOException {
        do {
            restarts++;
            storage.abandon();
            if (random.nextBoolean()) {
                disk.crash(random);
            } else {
                disk.kill();
            }
            disk.heal();
            if (random.nextInt(4) == 0) {
                disk.failAfter(random.nextInt(10));
            }
        } while (!reopened());
        disk.heal();
        model.requireSurvived(storage);
        if (model.snapshotIndex() > 0) {
            assertThat(Storages.content(storage)).isEqualTo("state " + model.snapshotIndex());
        }
        assertThat(disk.list()).noneMatch(name -> name.endsWith(".tmp"));
        assertThat(disk.list().stream().filter(SnapshotFormat::isName).toList()).hasSizeLessThan(2);
    }

    private boolean reopened() {
        try {
            storage = DurableStorage.open(disk, Storages.ALICE, OPTIONS);
            return true;
        } catch (IOException | UncheckedIOException e) {
            assertThat(e).hasMessageContaining("no space left");
            return false;
        }
    }
}
