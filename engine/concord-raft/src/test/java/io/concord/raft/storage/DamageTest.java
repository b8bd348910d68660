package io.concord.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.concord.raft.consensus.Entry;
import io.concord.raft.consensus.HardState;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes each byte of each file, one at a time. Damaged data must never be taken for valid data. */
class DamageTest {
    private static final int[] MASKS = {0x01, 0x80, 0xff};

    /** Checks a disk on which one byte was changed. */
    private interface Check {
        void run(FakeDisk rotten, String where) throws IOException;
    }

    private final FakeDisk disk = new FakeDisk();

    @BeforeEach
    void write() throws IOException {
        try (var storage = Storages.open(disk)) {
            storage.adoptCluster(Storages.CLUSTER);
            storage.save(new HardState(2, "bob"));
            Storages.append(storage, 1, 5, 1);
            Storages.snapshot(storage, 3, "the state at 3");
            Storages.append(storage, 6, 8, 2);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 4, 7})
    void a_damaged_byte_in_a_synced_segment_is_refused(long firstIndex) throws IOException {
        forEachByte(
                Segment.name(firstIndex), (rotten, where) -> requireRefused(rotten, Segment.name(firstIndex), where));
    }

    /** Without the mark, damage in the last synced batch looks like a batch that was never synced. It must never be used. */
    @Test
    void a_damaged_byte_in_the_last_segment_is_cut_off_or_refused_if_the_mark_is_lost() throws IOException {
        disk.remove("mark");

        forEachByte(Segment.name(7), (rotten, where) -> {
            try (var storage = Storages.open(rotten)) {
                assertThat(storage.lastIndex()).as(where).isBetween(6L, 7L);
                assertThat(storage.reports())
                        .as(where)
                        .singleElement()
                        .asString()
                        .contains(Segment.name(7));
                // If the whole file is removed, the log must end before its first entry.
                assertThat(storage.reports().get(0))
                        .as(where)
                        .containsPattern(storage.lastIndex() == 6 ? "from entry 7 on|removed" : "from entry 8 on");
            } catch (StorageDamagedException e) {
                requireAdvice(e, Segment.name(7), where);
            }
        });
    }

    @Test
    void a_damaged_byte_in_the_identity_is_refused() throws IOException {
        forEachByte("identity", (rotten, where) -> requireRefused(rotten, "identity", where));
    }

    @Test
    void a_damaged_byte_in_the_vote_is_harmless_because_there_are_two_copies() throws IOException {
        forEachByte("vote", (rotten, where) -> {
            try (var storage = Storages.open(rotten)) {
                assertThat(storage.hardState()).as(where).isEqualTo(new HardState(2, "bob"));
            }
        });
    }

    @Test
    void a_vote_is_refused_if_both_copies_are_damaged() {
        disk.rot("vote", 20);
        disk.rot("vote", VoteFile.SLOT_BYTES + 20);

        requireRefused(disk, "vote", "both");
    }

    @Test
    void a_damaged_copy_of_the_vote_is_repaired_at_the_next_start() throws IOException {
        disk.rot("vote", 20);
        Storages.open(disk).close();
        disk.rot("vote", VoteFile.SLOT_BYTES + 20);

        try (var storage = Storages.open(disk)) {
            assertThat(storage.hardState()).isEqualTo(new HardState(2, "bob"));
        }
    }

    @Test
    void a_damaged_byte_in_the_mark_is_harmless() throws IOException {
        forEachByte("mark", (rotten, where) -> {
            try (var storage = Storages.open(rotten)) {
                assertThat(storage.lastIndex()).as(where).isEqualTo(8);
                assertThat(storage.reports()).as(where).isEmpty();
            }
        });
    }

    @Test
    void a_damaged_byte_in_the_snapshot_is_refused() throws IOException {
        var name = SnapshotFormat.name(3);

        forEachByte(name, (rotten, where) -> {
            var refusal = catchThrowable(() -> {
                try (var storage = Storages.open(rotten)) {
                    Storages.content(storage);
                }
            });
            requireAdvice(refusal, name, where);
        });
    }

    @Test
    void damage_that_is_found_while_the_member_runs_ends_the_storage() throws IOException {
        try (var storage = Storages.open(disk)) {
            disk.rot(Segment.name(4), 40);

            var failure = catchThrowable(() -> storage.entries(4, 4, 100));

            assertThat(failure).hasMessageContaining(Segment.name(4)).hasMessageContaining("entry 4");
            assertThat(catchThrowable(storage::sync)).hasMessageContaining("storage has failed");
        }
    }

    @Test
    void a_copy_of_a_record_in_the_data_of_an_entry_is_not_taken_for_a_record() throws IOException {
        var empty = new FakeDisk();
        long end;
        try (var storage = DurableStorage.open(empty, Storages.ALICE, DurableStorage.Options.DEFAULT)) {
            Storages.append(storage, 1, 1, 1);
            // The value is a log file of another member, which has synced more entries.
            var foreign = new FakeDisk();
            try (var other = DurableStorage.open(foreign, Storages.ALICE, DurableStorage.Options.DEFAULT)) {
                Storages.append(other, 1, 5, 1);
            }
            storage.append(List.of(new Entry(2, 1, 21, Entry.Kind.COMMAND, foreign.bytes(Segment.name(1)))));
            end = storage.logBytes();
            storage.abandon();
        }
        empty.cut(Segment.name(1), (int) end - 1);

        try (var storage = Storages.open(empty)) {
            assertThat(storage.lastIndex()).isEqualTo(1);
            assertThat(storage.reports()).singleElement().asString().contains("from entry 2 on");
        }
    }

    private void forEachByte(String name, Check check) throws IOException {
        for (var offset = 0; offset < disk.size(name); offset++) {
            for (var mask : MASKS) {
                var rotten = disk.copy();
                rotten.rot(name, offset, mask);
                check.run(rotten, name + " byte " + offset + " mask " + mask);
            }
        }
    }

    private static void requireRefused(FakeDisk rotten, String name, String where) {
        requireAdvice(catchThrowable(() -> Storages.open(rotten)), name, where);
    }

    private static void requireAdvice(Throwable refusal, String name, String where) {
        assertThat(refusal)
                .as(where)
                .isInstanceOf(StorageDamagedException.class)
                .hasMessageContaining("fake/" + name)
                .hasMessageContaining("move its data directory away");
    }
}
