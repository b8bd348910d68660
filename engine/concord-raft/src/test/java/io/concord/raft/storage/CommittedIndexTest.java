package io.concord.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The stored index up to which a member knows its log to be committed. */
class CommittedIndexTest {
    private final FakeDisk disk = new FakeDisk();

    @Test
    void the_newest_index_survives_when_the_process_is_killed() throws IOException {
        commit(5, 7);

        assertThat(committedIndex(disk)).isEqualTo(7);
    }

    @Test
    void at_least_the_last_synced_index_survives_a_loss_of_power() throws IOException {
        commit(5, 7);

        for (var seed = 0; seed < 50; seed++) {
            var lost = disk.copy();
            lost.crash(new Random(seed));
            assertThat(committedIndex(lost)).as("seed %d", seed).isBetween(5L, 7L);
        }
    }

    @Test
    void a_damaged_file_gives_an_older_index_or_none() throws IOException {
        commit(5, 7);

        disk.rot(CommitMark.NAME, 10);
        disk.rot(CommitMark.NAME, CommitMark.SLOT_BYTES + 10);

        assertThat(committedIndex(disk)).isZero();
    }

    /** Commits up to {@code synced} on disk and up to {@code last} in the page cache. Then the process is killed. */
    private void commit(long synced, long last) throws IOException {
        var storage = Storages.open(disk);
        Storages.append(storage, 1, last, 1);
        storage.committed(3);
        storage.syncCommitted();
        storage.committed(synced);
        storage.syncCommitted();
        for (var index = synced + 1; index <= last; index++) {
            storage.committed(index);
        }
        storage.abandon();
        disk.kill();
    }

    private static long committedIndex(FakeDisk disk) throws IOException {
        try (var storage = Storages.open(disk)) {
            return storage.committedIndex();
        }
    }
}
