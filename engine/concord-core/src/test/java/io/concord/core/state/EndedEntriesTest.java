package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Samples;
import io.concord.core.command.Command;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A counter's window ends at its time, although no tick has come. */
class EndedEntriesTest {
    private final Keyspace keyspace = new Keyspace(new Bounds(100, 100_000, 100, 100_000, 3));
    private int requests;

    @ParameterizedTest
    @CsvSource({"9, 1000, 2", "9, 1001, 1", "8, 1001, 2"})
    void from_level_9_on_the_first_write_after_the_window_begins_a_new_one(int level, long timeMillis, long count) {
        keyspace.reach(level);
        increment("alice", 0);

        assertThat(increment("alice", timeMillis)).isEqualTo(count);
    }

    @Test
    void a_window_also_ends_if_more_entries_are_due_than_a_tick_handles() {
        keyspace.reach(9);
        for (int user = 0; user < 10; user++) {
            increment("user-" + user, user);
        }

        assertThat(increment("user-9", 2_000)).isOne();
    }

    private long increment(String key, long timeMillis) {
        var origin = Samples.put("r" + requests++, timeMillis, "a", "1").origin();
        var window = new Expiry.Kept(Expiry.after(1_000));
        var increment = new DataOperation.Increment(new EntryName(Namespace.DEFAULT, new Key(key)), 1, 0, window);
        var reply = keyspace.apply(timeMillis, new Command.Write(origin, Command.Write.NO_DEADLINE, increment))
                .reply();
        return ((DataOutcome.Incremented) reply.outcome()).value();
    }
}
