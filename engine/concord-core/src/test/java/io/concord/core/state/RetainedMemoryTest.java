package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.backup.SampleBackup;
import io.concord.core.command.Administration;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import java.util.HashSet;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetainedMemoryTest {
    private final HistoryStore store = new HistoryStore(new Keyspace());

    @Test
    void each_old_entry_counts_once_under_random_puts_and_deletions() {
        IntStream.range(1_000, 3_000).forEach(id -> store.put("users/" + id, "old"));
        long entryBytes = store.view().memoryBytes() / 2_000;
        var retained = RetainedMemory.of(store.view());
        var lost = new HashSet<Integer>();
        var random = new Random(1);

        for (int step = 0; step < 1_000; step++) {
            int id = random.nextInt(1_000, 4_000);
            if (random.nextInt(4) == 0) {
                store.apply(
                        new DataOperation.DeleteRange(Namespace.DEFAULT, KeyRange.prefix("users/" + id / 10), false));
                IntStream.range(0, 10).forEach(digit -> lost.add(id - id % 10 + digit));
            } else {
                store.put("users/" + id, "new");
                lost.add(id);
            }
            retained.update(store.view());

            assertThat(retained.bytes())
                    .as("step %d", step)
                    .isEqualTo(entryBytes
                            * lost.stream().filter(one -> one < 3_000).count());
        }
    }

    @Test
    void a_range_retains_only_its_own_entries() {
        store.put("users/alice", "1");
        long aliceBytes = store.view().memoryBytes();
        store.put("orders/7", "1");
        var users = RetainedMemory.of(store.view(), Namespace.DEFAULT, KeyRange.prefix("users/"));
        var elsewhere = RetainedMemory.of(store.view(), new Namespace("shop"), KeyRange.ALL);

        store.apply(new DataOperation.DeleteRange(Namespace.DEFAULT, KeyRange.ALL, true));
        users.update(store.view());
        elsewhere.update(store.view());

        assertThat(users.bytes()).isEqualTo(aliceBytes);
        assertThat(elsewhere.bytes()).isZero();
    }

    @Test
    void versions_that_the_history_drops_count_only_if_the_view_has_them() {
        store.policy("config/db/", 2, 0);
        store.put("config/db/url", "first");
        store.put("config/db/url", "second");
        long viewBytes = store.view().memoryBytes();
        var retained = RetainedMemory.of(store.view());

        for (int version = 0; version < 20; version++) {
            store.put("config/db/url", "version " + version);
            retained.update(store.view());
        }

        assertThat(retained.bytes()).isEqualTo(viewBytes);
    }

    @Test
    void a_restore_is_not_retained_while_the_store_has_it() {
        store.apply(new Administration.BeginRestore(SampleBackup.HEADER.revision(), 5_000, true));
        store.apply(new Administration.RestorePart(
                1, 0, SampleBackup.recordsWithHistory().subList(0, 9)));
        var retained = RetainedMemory.of(store.view());
        assertThat(retained.bytes()).isZero();

        store.apply(new Administration.AbortRestore(1));
        retained.update(store.view());

        assertThat(retained.bytes()).isPositive();
    }
}
