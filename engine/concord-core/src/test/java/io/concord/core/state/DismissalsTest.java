package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.command.Command;
import io.concord.core.doctor.StoreFacts;
import io.concord.core.model.EntryName;
import io.concord.core.model.Evictable;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Subscribe;
import io.concord.core.state.Dismissals.Heard;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The leader suspends late and silent subscribers, and removes them after a whole lease. */
class DismissalsTest {
    private static final Namespace PRICES = new Namespace("prices");

    private final Keyspace keyspace = new Keyspace();
    private final HistoryStore store = new HistoryStore(keyspace);
    private final Dismissals dismissals = new Dismissals();
    private long nowMillis;

    DismissalsTest() {
        store.apply(new DataOperation.OpenCache(PRICES, Evictable.YES, Optional.empty(), Optional.empty()));
        store.apply(new Subscribe(Subscribe.JOIN, "shop", List.of(PRICES)));
    }

    @Test
    void a_silent_subscriber_is_suspended_and_removed_a_lease_after_that_is_applied() {
        assertThat(millisUntilDue(() -> Heard.NEVER)).isEqualTo(1_500);
        applyDue();
        assertThat(StoreFacts.of(store.view(), 0, store.view().subscriptions().all())
                        .toString())
                .contains("local caches of 1 client", "the client 'shop'");

        assertThat(millisUntilDue(() -> Heard.NEVER)).isEqualTo(Subscribe.LEASE_MILLIS);
        applyDue();

        assertThat(store.view().subscriptions().all()).isEmpty();
    }

    @Test
    void requests_without_the_due_confirmation_do_not_keep_a_subscriber() {
        long seen = evict();

        assertThat(millisUntilDue(() -> new Heard(seen, nowMillis))).isEqualTo(500);
    }

    @Test
    void a_subscriber_that_is_always_one_change_behind_stays() {
        for (; nowMillis < 3_000; nowMillis += Dismissals.INTERVAL_MILLIS) {
            assertThat(next(new Heard(evict(), nowMillis))).isEmpty();
        }
    }

    @Test
    void a_pause_of_the_leader_suspends_no_subscriber() {
        evict();
        assertThat(next(Heard.NEVER)).isEmpty();

        nowMillis += 60_000;

        assertThat(next(Heard.NEVER)).isEmpty();
    }

    /** Returns the stamp before the eviction. */
    private long evict() {
        long before = store.view().stamp();
        store.apply(new DataOperation.Delete(new EntryName(PRICES, new Key("s:tea")), Precondition.none(), false));
        return before;
    }

    private long millisUntilDue(Supplier<Heard> heard) {
        nowMillis += Dismissals.INTERVAL_MILLIS;
        long begin = nowMillis;
        while (next(heard.get()).isEmpty() && nowMillis < 10_000) {
            nowMillis += Dismissals.INTERVAL_MILLIS;
        }
        return nowMillis - begin;
    }

    private void applyDue() {
        keyspace.apply(store.view().timeMillis(), next(Heard.NEVER).orElseThrow());
    }

    private Optional<Command.Dismiss> next(Heard heard) {
        return dismissals.next(store.view(), id -> heard, nowMillis, 1);
    }
}
