package io.concord.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random histories of a storage on a disk that crashes, compared with {@link StorageModel}. Failures name the seed. */
@Tag("random")
class RandomStorageTest {
    private static final long FIRST_SEED = Long.getLong("random.seed", 1);
    private static final int HISTORIES = Integer.getInteger("storage.histories", 200);

    @Test
    void acknowledged_data_is_never_lost_and_removed_entries_never_come_back() {
        var restarts = 0L;
        for (var seed = FIRST_SEED; seed < FIRST_SEED + HISTORIES; seed++) {
            restarts += run(seed, disk -> {});
        }

        assertThat(restarts).isGreaterThan(HISTORIES);
    }

    @Test
    void after_any_disk_error_every_call_fails_and_no_acknowledged_data_is_lost() {
        var failures = 0;
        for (var seed = 1L; seed <= 10; seed++) {
            for (var operation = 0; fails(seed, operation); operation++) {
                failures++;
            }
        }

        assertThat(failures).isGreaterThan(500);
    }

    @Test
    void a_disk_that_ignores_syncs_is_noticed() {
        assertThat(noticed(20, FakeDisk::ignoreSync)).isGreaterThan(15);
    }

    @Test
    void a_storage_that_ignores_checksums_is_noticed() {
        assertThat(noticed(300, FakeDisk::fitChecksums)).isGreaterThan(5);
    }

    private static int noticed(int seeds, Consumer<FakeDisk> flaw) {
        var noticed = 0;
        for (var seed = 1L; seed <= seeds; seed++) {
            try {
                run(seed, flaw);
            } catch (AssertionError | RuntimeException e) {
                noticed++;
            }
        }
        return noticed;
    }

    private static boolean fails(long seed, int operation) {
        try {
            return new StorageHistory(seed, disk -> {}).runUntilFailure(60, operation);
        } catch (AssertionError | Exception e) {
            throw new AssertionError("seed " + seed + ", operation " + operation + ": " + e, e);
        }
    }

    private static long run(long seed, Consumer<FakeDisk> flaw) {
        try {
            return new StorageHistory(seed, flaw).run(60);
        } catch (AssertionError | Exception e) {
            throw new AssertionError("seed " + seed + ": " + e, e);
        }
    }
}
