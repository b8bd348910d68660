package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Samples;
import io.concord.core.command.Administration;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.Evictable;
import io.concord.core.model.Expiry;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each command is one second later by the clock, and 1 ms in the cluster's time. */
class MaxAgeTest {
    private final HistoryStore store = HistoryStore.at(FormatLevel.FOURTH);

    @Test
    void existing_entries_count_their_age_from_their_write() {
        store.put("s:old", "1");
        store.put("s:young", "2");
        store.put("s:brief", "3", Expiry.after(100));

        assertThat(limit(2_500)).isOne();

        assertThat(store.view().get(Samples.at("s:old"))).isEmpty();
        assertThat(deadline("s:young")).isEqualTo(505);
        assertThat(deadline("s:brief")).isEqualTo(104);
    }

    @Test
    void every_kind_of_write_is_limited() {
        limit(5_000);

        store.put("s:put", "1", Expiry.after(60_000));
        store.importing("s:imported", 1, Samples.text("1"));
        store.apply(new DataOperation.Increment(Samples.at("s:counted"), 1, 0, Expiry.never()));

        assertThat(List.of("s:put", "s:imported0", "s:counted"))
                .map(this::deadline)
                .containsExactly(5_003L, 5_004L, 5_005L);
    }

    @Test
    void a_touch_prolongs_an_entry_only_up_to_the_maximum_age() {
        limit(5_000);
        store.put("s:tea", "1", Expiry.after(100));

        assertThat(touch(Expiry.after(200))).isEqualTo(204);
        assertThat(touch(Expiry.after(4_000))).isEqualTo(3_005);
        assertThat(touch(Expiry.never())).isEqualTo(3_005);
    }

    @Test
    void marks_plain_entries_and_entries_with_a_lease_are_spared() {
        var lease = (DataOutcome.LeaseAlive) store.apply(new DataOperation.GrantLease(60_000));
        store.put("s:leased", "1", Expiry.withLease(lease.leaseId()));
        store.put("config/a", "1");

        assertThat(limit(1)).isZero();
        store.put(CacheKeys.MARK_PREFIX + 1, "*");

        assertThat(List.of("s:leased", "config/a", CacheKeys.MARK_PREFIX + 1))
                .map(this::deadline)
                .containsOnly(Lifetime.NEVER);
    }

    @Test
    void the_limit_survives_a_snapshot_and_the_start_of_an_application() throws IOException {
        limit(5_000);
        store.apply(new DataOperation.OpenCache(Namespace.DEFAULT, Evictable.NO, Optional.of(10L), Optional.empty()));
        store.apply(new DataOperation.CreateNamespace(
                Namespace.DEFAULT, Optional.empty(), false, Optional.of(Evictable.NO)));
        var snapshot = new ByteArrayOutputStream();
        store.view().writeTo(snapshot);
        var restarted = new Keyspace();

        restarted.restore(new ByteArrayInputStream(snapshot.toByteArray()));

        assertThat(restarted
                        .view()
                        .namespace(Namespace.DEFAULT)
                        .orElseThrow()
                        .eviction()
                        .maxAgeMillis())
                .isEqualTo(5_000);
    }

    @Test
    void a_removed_limit_frees_only_later_writes() {
        limit(5_000);
        store.put("s:before", "1");

        limit(0);
        store.put("s:after", "1");

        assertThat(List.of("s:before", "s:after")).map(this::deadline).containsExactly(5_003L, Lifetime.NEVER);
    }

    @Test
    void entries_beyond_the_bound_of_one_command_expire_at_once() {
        for (int done = 0; done <= MaxAge.SHORTENED_MAX; done += 1_000) {
            store.importing("s:" + done + "/", 1_000, Samples.text("1"));
        }

        assertThat(limit(3_600_000)).isEqualTo(1_000);
    }

    private long limit(long millis) {
        return ((DataOutcome.RangeDeleted) store.apply(new Administration.SetMaxAge(Namespace.DEFAULT, millis)))
                .count();
    }

    private long touch(Expiry expiry) {
        store.apply(new DataOperation.Touch(Samples.at("s:tea"), Precondition.none(), expiry));
        return deadline("s:tea");
    }

    private long deadline(String key) {
        return store.view().get(Samples.at(key)).orElseThrow().lifetime().deadlineMillis();
    }
}
