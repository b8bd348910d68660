package io.concord.server.service.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.command.Command;
import io.concord.core.command.LeasePermissions;
import io.concord.core.command.Origin;
import io.concord.core.format.FormatLevel;
import io.concord.core.model.Author;
import io.concord.core.model.CacheTags;
import io.concord.core.model.EntryName;
import io.concord.core.model.Evictable;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.RequestId;
import io.concord.core.model.Tags;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.state.Keyspace;
import io.concord.core.state.NamespaceSummary;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EvictionPolicyTest {
    private static final Tags LOADED = Tags.of(CacheTags.LOAD.text());

    private final Keyspace keyspace = new Keyspace();
    private final CacheUse use = new CacheUse(keyspace::view);
    private final EvictionPolicy policy = new EvictionPolicy(use, new Random(1));
    private long limitBytes = Long.MAX_VALUE;
    private long time;

    @ParameterizedTest
    @ValueSource(ints = {20, 100, 1_000})
    void entries_that_were_read_on_another_member_survive_a_scan_of_twenty_times_the_cache(int size) {
        var pages = open("pages", size, 0);
        var follower = new CacheUse(keyspace::view);
        put(pages, "popular", size / 2);
        IntStream.range(0, 2 * size)
                .forEach(i -> follower.read(new EntryName(pages, new Key("popular" + i % (size / 2))), true));
        follower.takeReports().forEach(use::received);

        put(pages, "scanned", 20 * size);

        assertThat(keyspace.view()
                        .range(pages, new KeyRange("popular", null, null))
                        .count())
                .isGreaterThanOrEqualTo(size * 9L / 20);
        assertThat(summary(pages).entries()).isLessThanOrEqualTo(size);
        assertThat(use.everywhere(pages).hits()).isEqualTo(2L * size);
    }

    @Test
    void caches_get_three_quarters_of_an_empty_store_of_the_default_size() {
        assertThat(new MemoryShares(600L << 20, 0, 0, 0).cachesMax()).isGreaterThan(450L << 20);
    }

    @Test
    void a_cache_shrinks_to_its_limit_of_bytes() {
        var pages = open("pages", 0, 10_000);

        put(pages, "k", 500);

        assertThat(summary(pages).bytes()).isBetween(9_500L, 10_000L);
    }

    @Test
    void a_full_store_takes_from_the_largest_cache_only() {
        limitBytes = 200_000;
        var small = open("small", 0, 0);
        var large = open("large", 0, 0);
        put(small, "k", 20);
        put(Namespace.DEFAULT, "k", 200);

        put(large, "k", 1_000);

        assertThat(summary(small).entries()).isEqualTo(20);
        assertThat(summary(Namespace.DEFAULT).entries()).isEqualTo(200);
        assertThat(keyspace.view().memoryBytes()).isBetween(125_000L, 140_000L);
    }

    @ParameterizedTest
    @CsvSource({"8, UNSET, 2, 8", "7, UNSET, 10, 0", "8, NO, 10, 0"})
    void from_level_8_on_loads_make_room_unless_the_operator_forbids_it(
            int level, Evictable byOperator, long loads, long puts) {
        var carts = openKept(level, byOperator);

        put(carts, "load", 30, LOADED);
        put(carts, "put", 8, Tags.NONE);

        assertThat(keyspace.view().range(carts, KeyRange.prefix("load")).count())
                .isEqualTo(loads);
        assertThat(keyspace.view().range(carts, KeyRange.prefix("put")).count()).isEqualTo(puts);
        assertThat(keyspace.view().evictableBytes())
                .isEqualTo(keyspace.view().evictable(carts).memoryBytes());
    }

    @Test
    void an_eviction_spares_a_put_that_has_replaced_its_victim() {
        var carts = openKept(FormatLevel.EIGHTH, Evictable.UNSET);
        put(carts, "k", 2, LOADED);
        put(carts, "k", 1, Tags.NONE);

        keyspace.apply(
                time, new Command.Evict(0, carts, keyspace.view().revision(), List.of(new Key("k0"), new Key("k1"))));

        assertThat(keyspace.view().range(carts, KeyRange.ALL))
                .map(entry -> entry.key().text())
                .containsExactly("k0");
        assertThat(keyspace.view().evictableBytes()).isZero();
    }

    private Namespace openKept(int level, Evictable byOperator) {
        var carts = new Namespace("carts");
        keyspace.reach(level);
        write(new DataOperation.CreateNamespace(carts, Optional.empty(), false, Optional.of(byOperator)));
        write(new DataOperation.OpenCache(carts, Evictable.NO, Optional.of(10L), Optional.empty()));
        return carts;
    }

    private NamespaceSummary summary(Namespace namespace) {
        return keyspace.view().namespace(namespace).orElseThrow();
    }

    private Namespace open(String name, long entriesMax, long bytesMax) {
        write(new DataOperation.OpenCache(
                new Namespace(name), Evictable.YES, Optional.of(entriesMax), Optional.of(bytesMax)));
        return new Namespace(name);
    }

    private void put(Namespace namespace, String prefix, int count) {
        put(namespace, prefix, count, Tags.NONE);
    }

    private void put(Namespace namespace, String prefix, int count, Tags tags) {
        for (int i = 0; i < count; i++) {
            var at = new EntryName(namespace, new Key(prefix + i));
            write(new DataOperation.Put(
                    at, Value.of(new byte[100], "text/plain"), Precondition.none(), Expiry.never(), false, tags));
            use.written(at);
            policy.choose(
                            keyspace.view(),
                            MemoryShares.of(keyspace.view(), limitBytes).cachesMax(),
                            0)
                    .forEach(evict -> keyspace.apply(time, evict));
        }
    }

    private void write(DataOperation operation) {
        time++;
        var origin = new Origin(
                Author.CONCORD, Optional.empty(), new RequestId("r" + time), time, time, LeasePermissions.OWN, 0);
        keyspace.apply(time, new Command.Write(origin, Command.Write.NO_DEADLINE, operation));
    }
}
