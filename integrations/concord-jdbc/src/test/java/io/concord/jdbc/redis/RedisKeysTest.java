package io.concord.jdbc.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.annotation.Cacheable;

/** Redis compares the texts of keys, so a write reaches the entries of other types of keys. */
@Tag("long")
class RedisKeysTest extends TwoInstances {
    private static final UUID ORDER = UUID.fromString("3f2b8c1e-5a47-4d09-9b36-c7e1a0d4f582");
    private static final List<List<Object>> SPELLINGS = List.of(
            List.of(7, 7L, "7"),
            List.of(-1L, "-1"),
            List.of(ORDER, ORDER.toString()),
            List.of(DayOfWeek.MONDAY, "MONDAY"));

    /** Concord finds the constant for a text only if a cached method declares its enum, or the instance has read such a key. */
    static class Offers {
        @Cacheable(Tallies.CACHE)
        public String on(DayOfWeek day) {
            return "tea";
        }
    }

    @Override
    Instance.Setup setup(int number) {
        return new Instance.Setup(false, Instance.OnJpa.class, Offers.class);
    }

    static List<Arguments> keysWithOneText() {
        var all = new ArrayList<Arguments>();
        for (var provider : List.of(Provider.REDIS_JDK, Provider.CONCORD)) {
            for (var keys : SPELLINGS) {
                for (var read : keys) {
                    keys.stream()
                            .filter(written -> !written.equals(read))
                            .forEach(written -> all.add(Arguments.of(provider, read, written)));
                }
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("keysWithOneText")
    void an_eviction_removes_the_load_of_another_spelling(Provider provider, Object read, Object written) {
        var cache = first(provider).cache();
        cache.get(read, () -> "tea");
        assertThat(cache.get(read)).isNotNull();

        second(provider).cache().evict(written);

        assertThat(cache.get(read)).isNull();
    }

    @ParameterizedTest
    @MethodSource("keysWithOneText")
    void a_put_leaves_no_stale_load_under_a_spelling_that_its_instance_has_read(
            Provider provider, Object read, Object written) {
        var cache = first(provider).cache();
        cache.get(read, () -> "tea");
        await().until(() -> second(provider).cache().get(read) != null);

        second(provider).cache().put(written, "coffee");

        assertThat(cache.get(read, () -> "coffee")).isEqualTo("coffee");
        assertThat(cache.get(written, String.class)).isEqualTo("coffee");
    }

    @ParameterizedTest
    @EnumSource
    void an_eviction_keeps_the_keys_with_another_text(Provider provider) {
        var keys = List.<Object>of(7, ORDER, DayOfWeek.MONDAY);
        keys.forEach(key -> first(provider).cache().put(key, "tea"));

        List.<Object>of("07", "+7", 7.0, 7 + (1L << 32), ORDER.toString().toUpperCase(Locale.ROOT), "monday")
                .forEach(second(provider).cache()::evict);

        assertThat(keys).allMatch(key -> first(provider).cache().get(key) != null);
    }

    @ParameterizedTest
    @CsvSource({"REDIS_JDK, coffee", "CONCORD, tea"})
    void only_redis_replaces_the_put_of_another_spelling_but_both_evict_it(Provider provider, String found) {
        var cache = first(provider).cache();
        cache.put(7L, "tea");

        second(provider).cache().put("7", "coffee");
        assertThat(cache.get(7L, String.class)).isEqualTo(found);

        second(provider).cache().evict("7");
        assertThat(cache.get(7L)).isNull();
    }

    /** Spring Data Redis has refused such keys: DATAREDIS-1032. */
    @ParameterizedTest
    @EnumSource
    void a_list_of_objects_is_a_key(Provider provider) {
        record Filter(String name) {}

        first(provider).cache().put(List.of(new Filter("green")), "tea");

        assertThat(second(provider).cache().get(new ArrayList<>(List.of(new Filter("green"))), String.class))
                .isEqualTo("tea");
    }
}
