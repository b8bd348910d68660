package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Samples;
import io.concord.core.command.Command;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetainedCommitsTest {
    private static final KeyRange PAGES = KeyRange.prefix("pages/");
    private static final KeyRange CONFIG = KeyRange.prefix("config/");
    private static final Value MEGABYTE = Value.of(new byte[1_000_000], "text/plain");

    private final Keyspace keyspace = new Keyspace();
    private int requests;

    @Test
    void a_large_deletion_keeps_its_events_and_the_commits_before_it() {
        long deletion = fillAndDelete();
        fill("config/", 1);

        assertThat(keyspace.view().recentCommits().oldestRevision()).isGreaterThan(deletion);
        assertThat(commits().at(deletion)).hasSize(40);
        assertThat(commits().at(deletion - 1)).hasSize(1);
        assertThat(countAt(PAGES, deletion - 1)).contains(40L);
    }

    @Test
    void after_a_minute_only_the_cursors_of_its_keys_end() {
        long deletion = fillAndDelete();
        fill("config/", 1);

        keyspace.apply(61_000, new Command.Tick(61_000));

        assertThat(countAt(PAGES, deletion - 1)).isEmpty();
        assertThat(countAt(CONFIG, deletion - 1)).contains(0L);
        assertThat(countAt(KeyRange.prefix("users/"), deletion - 1)).contains(0L);
        assertThat(commits().oldestRevision(new Namespace("other"), KeyRange.ALL))
                .isLessThan(deletion);
    }

    @Test
    void a_store_that_grows_again_gets_the_memory_back() {
        long deletion = fillAndDelete();

        write(new Transaction(List.of(), puts("users/", 40), List.of()));

        assertThat(commits().oldestRevision()).isEqualTo(deletion + 1);
        assertThat(countAt(CONFIG, deletion - 1)).contains(0L);
    }

    @Test
    void repeated_large_writes_keep_only_the_newest_one() {
        for (int i = 0; i < 5; i++) {
            write(new Transaction(List.of(), puts("users/", 40), List.of()));

            assertThat(commits().oldestRevision()).isEqualTo(keyspace.view().revision());
        }
    }

    @Test
    void small_commits_displace_everything_as_usual() {
        fillAndDelete();

        fill("users/", 40);

        assertThat(commits().oldestRevision(Namespace.DEFAULT, CONFIG))
                .isEqualTo(keyspace.view().recentCommits().oldestRevision());
    }

    private RetainedCommits commits() {
        return keyspace.view().retainedCommits();
    }

    private Optional<Long> countAt(KeyRange keys, long revision) {
        return keyspace.view().rangeAt(Namespace.DEFAULT, keys, revision).map(range -> Long.valueOf(range.count()));
    }

    private long fillAndDelete() {
        fill("pages/", 40);
        write(new DataOperation.DeleteRange(Namespace.DEFAULT, PAGES, false));
        return keyspace.view().revision();
    }

    private void fill(String prefix, int count) {
        puts(prefix, count).forEach(this::write);
    }

    private static List<DataOperation.Step> puts(String prefix, int count) {
        return IntStream.range(0, count)
                .<DataOperation.Step>mapToObj(i -> new DataOperation.Put(
                        new EntryName(Namespace.DEFAULT, new Key(prefix + i)),
                        MEGABYTE,
                        Precondition.none(),
                        Expiry.never(),
                        false))
                .toList();
    }

    private void write(Operation operation) {
        keyspace.apply(1, Samples.write("r" + requests++, 1, operation));
    }
}
