package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.Golden;
import io.concord.core.Samples;
import io.concord.core.backup.BackupRecord;
import io.concord.core.backup.SampleBackup;
import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.command.Command;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.Evictable;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Invalidated;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Subscribe;
import io.concord.core.protocol.batch.BatchOperation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A cache is relayed only while all of its users take notices. */
class CacheModesTest {
    private static final DataOperation.Put TEA = InvalidationsTest.put("s:tea");
    private static final Namespace PRICES = TEA.at().namespace();
    private static final Operation OPEN =
            new DataOperation.OpenCache(PRICES, Evictable.IF_EMPTY, Optional.empty(), Optional.empty());
    private static final Operation CLEAR = DataOperation.DeleteRange.ofCache(PRICES, KeyRange.ALL, true);

    private final Keyspace keyspace = new Keyspace();
    private final HistoryStore store = new HistoryStore(keyspace);
    private long id;

    @BeforeEach
    void join() {
        keyspace.reach(FormatLevel.FIFTH);
        id = subscribe(Subscribe.JOIN, List.of(PRICES));
    }

    static Stream<Operation> sharedUses() {
        return Stream.of(
                OPEN, TEA, new DataOperation.Fill(TEA, 1), new Subscribe(Subscribe.JOIN, "old", List.of(PRICES)));
    }

    @ParameterizedTest
    @MethodSource("sharedUses")
    void a_shared_use_waits_until_the_writers_know_of_it(Operation use) {
        long before = store.view().stamp();
        assertThat(subscriptions().isRelayed(PRICES)).isTrue();

        assertThat(store.apply(use)).isInstanceOf(Refusal.Recalling.class);

        assertThat(subscriptions().isRelayed(PRICES)).isFalse();
        assertThat(store.view().get(TEA.at())).isEmpty();
        assertThat(subscriptions().dueShare(subscriber -> before)).isEmpty();
        assertThat(store.apply(use)).isInstanceOf(Refusal.Recalling.class);
        finishLeaving();
        assertThat(store.apply(use)).isNotInstanceOf(Refusal.Recalling.class);
    }

    @Test
    void a_load_from_the_time_of_the_notices_is_not_shared() {
        long loaded = store.view().stamp();
        store.apply(OPEN);
        finishLeaving();

        store.apply(new DataOperation.Fill(TEA, loaded));

        assertThat(store.view().get(TEA.at())).isEmpty();
    }

    @Test
    void a_released_client_finds_a_relayed_cache_closed() {
        var request = new BatchOperation.Changes(Subscribe.JOIN, "old", 0, List.of(PRICES), true);

        assertThat(subscriptions().changes(request, Samples.ALICE).caches()).allMatch(Invalidated::isClosed);
    }

    @Test
    void a_cache_is_relayed_again_when_it_has_been_empty_and_unshared_for_a_minute() {
        store.apply(OPEN);
        finishLeaving();
        store.apply(CLEAR);
        assertThat(subscriptions().isRelayed(PRICES)).isFalse();
        store.apply(TEA);
        keyspace.apply(61_000, new Command.Tick(0));
        subscribe(Subscribe.JOIN, List.of(PRICES));
        assertThat(subscriptions().isRelayed(PRICES)).as("with an entry").isFalse();

        store.apply(CLEAR);

        assertThat(subscriptions().isRelayed(PRICES)).isTrue();
    }

    @Test
    void a_subscriber_has_more_caches_than_the_store_has_namespaces() {
        var caches = IntStream.range(1, Subscribe.RELAYED_NAMESPACES_MAX)
                .mapToObj(tenant -> new Namespace("tenant-" + tenant))
                .toList();

        for (int first = 0; first < caches.size(); first += Subscribe.NAMESPACES_MAX) {
            subscribe(id, caches.subList(first, Math.min(caches.size(), first + Subscribe.NAMESPACES_MAX)));
        }

        assertThat(caches).allMatch(subscriptions()::isRelayed);
        assertThat(subscribe(id, List.of(new Namespace("one-more")))).isEqualTo(DataOutcome.Subscribed.NONE);
        assertThat(store.apply(new DataOperation.CreateNamespace(new Namespace("config"), Optional.empty(), false)))
                .isNotInstanceOf(Refusal.class);
    }

    @Test
    void a_snapshot_with_modes_matches_its_golden_file() throws IOException {
        var pages = new Namespace("pages");
        subscribe(id, List.of(pages));
        store.apply(OPEN);
        var golden = new Golden("snapshot-v8");

        golden.compare(snapshot());
        keyspace.restore(new ByteArrayInputStream(golden.bytes()));

        assertThat(snapshot()).isEqualTo(golden.bytes());
        assertThat(subscriptions().isRelayed(pages)).isTrue();
        assertThat(subscriptions().dueShare(subscriber -> Long.MAX_VALUE)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"8, currency, true", "7, currency, false", "8, s:tea, false", "8, concord-changing/1, false"})
    void restored_plain_entries_leave_a_cache_relayed_from_level_8_on(int level, String key, boolean isRelayed) {
        keyspace.reach(level);
        List<BackupRecord> records = List.of(
                new BackupRecord.Space(Namespace.DEFAULT, NamespaceSettings.NONE),
                new BackupRecord.Space(PRICES, NamespaceSettings.NONE),
                new BackupRecord.Stored(Samples.entry(key, "1", 1, 1, Lifetime.until(60_000))));

        store.apply(new Administration.BeginRestore(1, 0, true));
        store.apply(new Administration.RestorePart(1, 0, records));
        var outcome = store.apply(new Administration.FinishRestore(1, SampleBackup.totals(records)));

        assertThat(outcome).isInstanceOf(AdministrationOutcome.Restored.class);
        assertThat(subscriptions().isRelayed(PRICES)).isEqualTo(isRelayed);
    }

    private void finishLeaving() {
        long stamp =
                subscriptions().dueShare(subscriber -> store.view().stamp()).orElseThrow();
        keyspace.apply(0, new Command.Share(0, stamp));
    }

    private long subscribe(long subscriber, List<Namespace> caches) {
        var client = subscriber == Subscribe.JOIN && id != 0 ? "shop-2" : "shop-1";
        return ((DataOutcome.Subscribed) store.apply(new Subscribe(subscriber, client, caches, true))).subscriber();
    }

    private Subscriptions subscriptions() {
        return store.view().subscriptions();
    }

    private byte[] snapshot() throws IOException {
        var out = new ByteArrayOutputStream();
        store.view().writeTo(out);
        return out.toByteArray();
    }
}
