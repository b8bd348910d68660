package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.command.Command;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.Evictable;
import io.concord.core.model.Namespace;
import io.concord.core.model.Tags;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOperation.Invalidate;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Leftovers;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Subscribe;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cache that has moved to local values is relayed, although it still has shared entries. */
class LeftoversTest {
    private static final DataOperation.Put TEA = InvalidationsTest.put("s:tea");
    private static final DataOperation.Put MARK = InvalidationsTest.put(CacheKeys.MARK_PREFIX + "1");
    private static final Namespace PRICES = TEA.at().namespace();
    private static final String EARLIER_CLIENT = "shop";
    private static final String CLIENT = "shop" + Leftovers.CLIENT_SUFFIX;

    private final Keyspace keyspace = new Keyspace();
    private final HistoryStore store = new HistoryStore(keyspace);

    private void share(int level) {
        keyspace.reach(level);
        store.apply(new DataOperation.OpenCache(PRICES, Evictable.NO, Optional.empty(), Optional.empty()));
        store.apply(TEA);
        subscribe(CLIENT);
    }

    private void move() {
        share(FormatLevel.NINTH);
        unshare();
    }

    @Test
    void the_entries_stay_and_the_subscribers_learn_of_them() {
        move();

        assertThat(subscriptions().isRelayed(PRICES)).isTrue();
        assertThat(subscriptions().leftovers(PRICES)).isEqualTo(new Leftovers(true, false));
    }

    @Test
    void a_subscriber_of_an_earlier_release_keeps_the_cache_logged() {
        share(FormatLevel.NINTH);
        subscribe(EARLIER_CLIENT);

        unshare();

        assertThat(subscriptions().isRelayed(PRICES)).isFalse();
        assertThat(subscriptions().unshared(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void a_subscriber_of_an_earlier_release_ends_the_relayed_mode_before_it_joins() {
        move();

        assertThat(subscribe(EARLIER_CLIENT)).isInstanceOf(Refusal.Recalling.class);

        assertThat(subscriptions().isRelayed(PRICES)).isFalse();
    }

    @Test
    void a_shared_load_ends_the_relayed_mode() {
        move();

        assertThat(store.apply(new DataOperation.Fill(TEA, store.view().stamp())))
                .isInstanceOf(Refusal.Recalling.class);
    }

    @Test
    void a_late_mark_leaves_the_cache_relayed() {
        move();
        store.apply(Invalidate.onlyEntry(TEA.at()));

        store.apply(MARK);

        assertThat(subscriptions().leftovers(PRICES)).isEqualTo(new Leftovers(false, true));
        assertThat(store.apply(TEA)).as("the first entry").isInstanceOf(Refusal.Recalling.class);
    }

    @Test
    void the_removal_of_an_entry_invalidates_no_local_value() {
        move();
        long before = store.view().stamp();

        store.apply(Invalidate.onlyEntry(TEA.at()));

        assertThat(store.view().get(TEA.at())).isEmpty();
        assertThat(store.view().stamp()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"9, true", "8, false"})
    void the_put_of_a_private_key_is_checked_from_level_9_on_and_refused_before(int level, boolean isFirstUnchanged) {
        share(level);
        var put = Invalidate.byFingerprint(TEA.at(), Tags.NONE, store.view().stamp());

        assertThat(isUnchanged(put)).isEqualTo(isFirstUnchanged);
        assertThat(isUnchanged(put)).isFalse();
        assertThat(store.view().get(TEA.at())).isPresent();
    }

    @Test
    void a_put_through_the_log_is_refused_while_other_writers_send_notices() {
        move();

        assertThat(isUnchanged(new Invalidate(TEA.at(), Tags.NONE, store.view().stamp())))
                .isFalse();
    }

    private boolean isUnchanged(Invalidate put) {
        return ((DataOutcome.Stamped) store.apply(put)).unchanged();
    }

    private Object subscribe(String client) {
        return store.apply(new Subscribe(Subscribe.JOIN, client, List.of(PRICES), true));
    }

    private void unshare() {
        keyspace.apply(0, new Command.Unshare(0, PRICES));
    }

    private Subscriptions subscriptions() {
        return store.view().subscriptions();
    }
}
