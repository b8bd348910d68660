package io.concord.contract.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.interceptor.SimpleKey;

/** The further rules for cached methods. One method of the application must declare {@link TimeUnit}. */
abstract class MethodContract extends SharedContract {
    private static final UUID ID = UUID.fromString("5f0c2a9e-7b1d-4c3a-9e55-0a1b2c3d4e5f");
    private static final LocalDate DAY = LocalDate.of(2027, 1, 4);

    @Test
    final void an_eviction_reaches_the_keys_with_the_same_text() {
        var reader = start();
        var writer = start();
        List<List<Object>> groups = List.of(
                List.of(7L, 7, "7"),
                List.of(ID, ID.toString()),
                List.of(TimeUnit.DAYS, "DAYS"),
                List.of(List.of(7L, "de"), List.of("7", "de")),
                List.of(new SimpleKey(7L, 1), new SimpleKey(7, "1")));

        for (var group : groups) {
            for (var evicted : group) {
                group.forEach(key -> reader.put(key, "stale"));
                writer.evict(evicted);
                assertThat(group)
                        .as("after the eviction of %s", evicted.getClass())
                        .map(reader::read)
                        .containsOnly("old");
            }
        }
    }

    record OrderId(long number) {
        @Override
        public String toString() {
            return Long.toString(number);
        }
    }

    static List<Arguments> mismatches() {
        return List.of(
                arguments("2027-01-04", DAY, "java.lang.String", "java.time.LocalDate"),
                arguments(7L, new OrderId(7), "java.lang.Long", "OrderId"),
                arguments(new OrderId(7), 7L, "OrderId", "java.lang.Long"),
                arguments(7L, BigDecimal.valueOf(7), "java.lang.Long", "java.math.BigDecimal"),
                arguments("7", new SimpleKey(7L), "java.lang.String", "SimpleKey(java.lang.Long)"),
                arguments(new SimpleKey(1, "2027-01-04"), new SimpleKey(1, DAY), "String)", "LocalDate)"));
    }

    @ParameterizedTest
    @MethodSource("mismatches")
    final void an_eviction_that_misses_because_of_its_type_is_logged_once(
            Object read, Object evicted, String readType, String evictedType) {
        var cache = start();
        cache.load(read);

        cache.evict(evicted);
        cache.evict(evicted);

        assertThat(warnings.about(CACHE))
                .singleElement()
                .asString()
                .containsSubsequence("evicts a key", evictedType, "but reads", readType);
    }

    @Test
    final void an_eviction_that_reaches_the_type_of_the_reads_is_not_logged() {
        var cache = start();
        cache.load(7L);

        for (var evicted : List.of(7, "7", '7', BigInteger.valueOf(7))) {
            cache.put(7L, "stale");
            cache.evict(evicted);
            assertThat(cache.read(7L)).isEqualTo("old");
        }

        assertThat(warnings.about(CACHE)).isEmpty();
    }

    @Test
    final void a_cache_with_several_types_of_keys_gets_no_warning() {
        var cache = start();

        cache.evict(DAY);
        cache.load("alice");
        cache.evict(DAY);
        cache.load(DAY.toString());
        cache.load(DAY);
        cache.evict(DAY);

        assertThat(warnings.about(CACHE)).isEmpty();
    }

    @Test
    final void an_eviction_spares_the_keys_with_another_text() {
        var cache = start();
        cache.put(7, "tea");

        List.<Object>of("07", "+7", 7.0, (1L << 32) + 7).forEach(cache::evict);

        assertThat(cache.read(7)).isEqualTo("tea");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    final void a_put_removes_the_loads_with_the_same_text_but_no_put(boolean byReader) {
        var reader = start();
        reader.put(7, "tea");
        reader.load(7);
        reader.load(7L);
        source.row = "new";

        (byReader ? reader : start()).put("7", "new");

        assertThat(reader.read(7L)).isEqualTo("new");
        assertThat(reader.read(7)).isEqualTo("tea");
    }

    /** With {@code evictable=false}, a load has no mark, like that of an earlier client. */
    @Test
    final void an_unmarked_load_of_a_changed_class_is_loaded_again_once() {
        requireOneReload(start("evictable=false"));
    }

    @Test
    final void a_null_never_replaces_an_entry_of_unknown_origin() {
        start("preset=none", "evictable=false").put("alice", new OldCart("tea"));
        rename("OldCart", "NewCart");
        var cache = start();
        source.row = null;

        cache.load("alice");

        rename("NewCart", "OldCart");
        assertThat(cache.read("alice")).isEqualTo(new OldCart("tea"));
    }
}
