package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.embedded.ConcordTest;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKey;

@ConcordTest
@SuppressWarnings({"serial", "JavaUtilDate"})
class EqualKeysTest {
    private static final List<UnaryOperator<Object>> NESTINGS = List.of(
            key -> key,
            key -> new SimpleKey(key, 1),
            key -> new SimpleKey(1, new Object[] {key}),
            key -> List.of(1, 2, key),
            key -> Map.of("user", Set.of(key)),
            key -> new Holder(Optional.of(key)));

    private final ConcordCacheManager manager = manager();
    private final ConcordSpringCache cache = Objects.requireNonNull(manager.getConcordCache("roles"));

    record Holder(Object content) {}

    record Account(long id, LocalDate seen) implements Serializable {
        Account {
            Objects.requireNonNull(seen);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Account account && id == account.id;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(id);
        }
    }

    abstract static class Compared implements Serializable {
        abstract @Nullable Object identity();

        @Override
        public boolean equals(Object other) {
            return other instanceof Compared compared && Objects.equals(identity(), compared.identity());
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(identity());
        }
    }

    static class Exact extends Compared {
        final @Nullable Object value;
        transient Object lock = new Object();

        Exact(@Nullable Object value) {
            this.value = value;
        }

        @Override
        @Nullable Object identity() {
            return value;
        }
    }

    static class Special extends Exact {
        Special(Object value) {
            super(value);
        }
    }

    static class Query extends Compared {
        @Nullable LocalDate from;

        @Nullable Comparable<?> after;

        @Nullable Long limit;

        Duration age = Duration.ZERO;
        BigInteger sum = BigInteger.ZERO;
        List<String> words = List.of();
        double share;

        @Override
        Object identity() {
            return Arrays.asList(from, after, limit, age, sum, words, share);
        }
    }

    static class User extends Compared {
        final String name;
        final @Nullable Object password;

        User(String name, @Nullable Object password) {
            this.name = name;
            this.password = password;
        }

        @Override
        Object identity() {
            return name;
        }
    }

    static class Lenient extends Compared {
        final Object value;

        Lenient(Object value) {
            this.value = value;
        }

        @Override
        Object identity() {
            if (value instanceof List<?> list) {
                return Set.copyOf(list);
            }
            return value instanceof BigDecimal number
                    ? number.stripTrailingZeros()
                    : value.toString().toLowerCase(Locale.ROOT);
        }
    }

    static class Tenant extends Compared {
        final transient String name;

        Tenant(String name) {
            this.name = name;
        }

        @Override
        Object identity() {
            return name.strip();
        }
    }

    abstract static class Id implements Serializable {
        long number = 7;

        @Override
        public boolean equals(Object other) {
            return other instanceof Id id && number == id.number;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(number);
        }
    }

    static class BuyerId extends Id {}

    static class SellerId extends Id {}

    private static ConcordCacheManager manager() {
        var properties = new Properties();
        properties.setProperty("concord.client.serial-filter", "io.concord.spring.*");
        return ConcordCacheManager.builder(null, properties).build();
    }

    @AfterEach
    void close() {
        cache.clear();
        manager.destroy();
    }

    @Test
    void an_eviction_with_an_equal_key_leaves_no_old_value() {
        var pairs = List.<List<Object>>of(
                List.of(new User("alice", "secret"), new User("alice", null)),
                List.of(new User("alice", new Object()), new User("alice", "secret")),
                List.of(new Exact(new User("alice", "secret")), new Exact(new User("alice", "new"))),
                List.of(new Account(1, LocalDate.EPOCH), new Account(1, LocalDate.MAX)),
                List.of(new Lenient("alice"), new Lenient("Alice")),
                List.of(new Lenient(new Holder("alice")), new Lenient(new Holder("Alice"))),
                List.of(new Lenient(new BigDecimal("1")), new Lenient(new BigDecimal("1.00"))),
                List.of(new Lenient(List.of(1, 2)), new Lenient(List.of(2, 1))),
                List.of(new BuyerId(), new SellerId()),
                List.of(new Date(0), new java.sql.Date(0)),
                List.of(new Exact(new Date(0)), new Exact(new Time(0))),
                List.of(List.of(new Date(0), new Time(1)), List.of(new Date(0), new Date(1))),
                List.of(new Exact("alice"), new Special("alice")));
        for (var pair : pairs) {
            for (var nesting : NESTINGS) {
                for (int i = 0; i < 2; i++) {
                    var read = nesting.apply(pair.get(i));
                    var evicted = nesting.apply(pair.get(1 - i));
                    cache.get(read, () -> "admin");

                    cache.evict(evicted);

                    assertThat(evicted).isEqualTo(read);
                    assertThat(cache.get(read)).as("%s", read).isNull();
                }
            }
        }
    }

    @Test
    void value_classes_stay_cached_under_the_name_that_jcache_gives_them() {
        var values = Stream.of(null, "", "Tea", 0, 1L, 'a', BigDecimal.TEN, List.of(1, 1), Map.of("a", 1), new Query());
        values.map(Exact::new)
                .forEach(value -> NESTINGS.forEach(nesting -> {
                    var key = nesting.apply(value);
                    cache.getNativeCache().put(key, "admin");

                    assertThat(cache.get(key, String.class))
                            .as("%s in %s", value.value, key)
                            .isEqualTo("admin");
                }));
    }

    @Test
    void unequal_keys_with_the_same_bytes_share_no_value() {
        for (var nesting : NESTINGS) {
            cache.put(nesting.apply(new Tenant("acme")), "of acme");

            assertThat(cache.get(nesting.apply(new Tenant("other")))).isNull();
        }
    }

    @Test
    void a_change_removes_the_entry_of_an_earlier_release() {
        var alice = new User("alice", "secret");
        var bob = new User("bob", "secret");
        cache.getNativeCache().putAll(Map.of(alice, "admin", bob, "admin"));

        cache.evict(alice);
        cache.put(bob, "guest");

        assertThat(cache.getNativeCache()).isEmpty();
    }

    @Test
    void a_key_that_this_instance_does_not_allow_misses_and_still_evicts() {
        cache.put(new Exact("alice"), "admin");
        try (var other = new EmbeddedManager()) {
            var strict = Objects.requireNonNull(
                    ConcordCacheManager.builder(other.manager()).build().getCache("roles"));

            assertThat(strict.get(new Exact("alice"), () -> "loaded")).isEqualTo("loaded");
            strict.evict(new Exact("alice"));
        }

        assertThat(cache.get(new Exact("alice"))).isNull();
    }

    @Test
    void dates_stay_cached_until_an_equal_date_is_put() {
        for (var date : List.of(new java.sql.Date(0), new Timestamp(0))) {
            cache.put(date, "old");
            assertThat(cache.get(date, String.class)).isEqualTo("old");

            cache.put(new Date(0), "new");

            assertThat(cache.get(date)).isNull();
            assertThat(cache.get(new Date(0), String.class)).isEqualTo("new");
        }
    }

    @Test
    void a_sorted_set_or_map_that_ignores_case_is_not_cached() {
        var map = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
        map.put("alice", 1);
        for (var key : List.of(map, map.keySet())) {
            cache.put(key, "admin");

            assertThat(cache.get(key)).isNull();
        }
    }
}
