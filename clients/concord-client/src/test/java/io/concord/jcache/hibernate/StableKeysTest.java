package io.concord.jcache.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.keys.KeyCodec;
import io.concord.core.model.Key;
import io.concord.jcache.api.UnsupportedKeyException;
import jakarta.persistence.Entity;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hibernate.SessionFactory;
import org.hibernate.cache.internal.DefaultCacheKeysFactory;
import org.hibernate.cache.internal.SimpleCacheKeysFactory;
import org.hibernate.cache.spi.CacheKeysFactory;
import org.hibernate.cache.spi.QueryKey;
import org.hibernate.cfg.Configuration;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

@SuppressWarnings({"JavaUtilDate", "NullAway"}) // Applications use dates, and null as a part of an id.
class StableKeysTest {
    private static final SessionFactoryImplementor SESSIONS = start();
    private static final CacheKeysFactory DEFAULT = DefaultCacheKeysFactory.INSTANCE;
    private static final CacheKeysFactory SIMPLE = new SimpleCacheKeysFactory();
    private static final StableKeys STABLE = new StableKeys(DEFAULT);
    private static final int RED = "RED".hashCode();

    private final KeyCodec<Object> strict = codec("");
    private final KeyCodec<Object> released = codec("*");

    private static SessionFactoryImplementor start() {
        var settings = new Configuration()
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:")
                .setProperty("hibernate.cache.use_second_level_cache", "false");
        Stream.of(Ids.class.getDeclaredClasses())
                .filter(type -> type.isAnnotationPresent(Entity.class))
                .forEach(settings::addAnnotatedClass);
        return (SessionFactoryImplementor) settings.buildSessionFactory();
    }

    @AfterAll
    static void stop() {
        SESSIONS.close();
    }

    @Test
    void keys_that_matched_between_jvms_keep_their_bytes() {
        assertKept(Ids.ByLong.class, 1L, -1L, Long.MAX_VALUE);
        assertKept(Ids.ByInteger.class, 0, Integer.MIN_VALUE);
        assertKept(
                Ids.ByText.class,
                "",
                "alice",
                "Zoë €",
                "\0",
                "😀",
                "x".repeat(900),
                "x".repeat(2000),
                Ids.ByText.class.getName());
        assertKept(Ids.ByUuid.class, new UUID(1, -2));
        assertKept(Ids.ByNumber.class, new BigDecimal("100"), new BigDecimal("100.00"));
        assertKept(Ids.ByPrice.class, new BigDecimal("1.50"), new BigDecimal("1.5"));
        assertKept(Ids.ByDate.class, new Timestamp(1234567), new Date(1234567));
        assertKept(Ids.ByMoment.class, OffsetDateTime.parse("2020-01-01T10:00Z"));
        assertKept(Ids.ByLine.class, line("3"));
        assertKept(SIMPLE, keys -> key(keys, Ids.ByColor.class, Ids.Color.RED));
        assertKept(DEFAULT, keys -> key(keys, Ids.ByBytes.class, new byte[] {1, -2}));
        assertKept(DEFAULT, keys -> key(keys, Ids.ByLink.class, new Ids.Link(new Ids.Hashed(), null)));
        assertKept(DEFAULT, keys -> natural(keys, Ids.ByLong.class, null, "alice"));
        assertKept(DEFAULT, keys -> natural(keys, Ids.ByInteger.class, BigDecimal.TEN, new Timestamp(5)));
    }

    @Test
    void the_fingerprint_of_a_plain_key_is_that_of_its_name() {
        for (var key : List.of(
                key(STABLE, Ids.ByLong.class, -7L),
                key(STABLE, Ids.ByInteger.class, 7),
                key(STABLE, Ids.ByText.class, "Zoë €"),
                key(STABLE, Ids.ByUuid.class, new UUID(1, -2)))) {
            assertThat(PlainKeys.fingerprint(key)).hasValue(name(key).fingerprint());
        }
        for (int length = 0; length < 1_100; length++) {
            var key = key(STABLE, Ids.ByText.class, "x".repeat(length));
            int expected = name(key).fingerprint();
            assertThat(PlainKeys.fingerprint(key).orElse(expected)).isEqualTo(expected);
        }
    }

    @Test
    void the_hash_in_a_key_follows_from_its_data() {
        var tags = SESSIONS.getMappingMetamodel().getCollectionDescriptor(Ids.ByColor.class.getName() + ".tags");
        var mixed = new Ids.Mixed(Ids.Color.RED, Currency.getInstance("EUR"), String.class);

        assertHash(key(STABLE, Ids.ByColor.class, Ids.Color.RED), RED);
        assertHash(STABLE.createCollectionKey(Ids.Color.RED, tags, SESSIONS, null), RED);
        assertHash(natural(STABLE, Ids.ByLong.class, Ids.Color.RED, ""), 37 * RED);
        assertHash(key(STABLE, Ids.ByPair.class, new Ids.Pair(Ids.Color.RED, 5L)), composite(RED, 5));
        assertHash(
                key(STABLE, Ids.ByMixed.class, mixed), composite(RED, "EUR".hashCode(), "java.lang.String".hashCode()));
        assertThat(StableHashes.of(new Ids.Code("RED"), Objects.hash(Ids.Code.class, "RED")))
                .isEqualTo(RED);
    }

    @Test
    void all_spellings_of_an_id_are_one_key() {
        assertOne(Ids.ByPrice.class, new BigDecimal("1.5"), new BigDecimal("1.500"), new BigDecimal("1.501"));
        assertOne(Ids.ByDate.class, new Date(5), new Timestamp(5), new Date(6));
        assertOne(Ids.ByBytes.class, new byte[] {1}, new byte[] {1}, new byte[] {2});
        assertOne(Ids.ByLine.class, line("3"), line("3.0"), line("3.1"));
        assertOne(Ids.ByLink.class, link(1), link(1), link(2));
        assertOne(
                Ids.ByMoment.class,
                OffsetDateTime.parse("2020-01-01T10:00Z"),
                OffsetDateTime.parse("2020-01-01T11:00+01:00"),
                OffsetDateTime.parse("2020-01-01T11:00Z"));
        assertOne(
                natural(STABLE, Ids.ByInteger.class, BigDecimal.ONE, new Date(5)),
                natural(STABLE, Ids.ByInteger.class, new BigDecimal("1.0"), new Timestamp(5)),
                natural(STABLE, Ids.ByInteger.class, BigDecimal.TEN, new Date(5)));
    }

    @Test
    void a_change_also_evicts_the_spelling_of_an_earlier_client() {
        var id = new BigDecimal("1.500");
        var key = key(STABLE, Ids.ByPrice.class, id);

        assertThat(strict.ofMethods().namesToEvict(key))
                .contains(name(key), released.encode(key(DEFAULT, Ids.ByPrice.class, id)));
        assertThat(strict.ofMethods().namesToEvict(key(STABLE, Ids.ByLong.class, 1L)))
                .hasSize(1);
        assertThat(STABLE.getEntityId(key)).isEqualTo(id);
    }

    @Test
    void queries_differ_by_everything_except_their_stored_hash() {
        assertThat(query("select ?", null, Set.of(), 1, Ids.Color.RED))
                .isEqualTo(query("select ?", null, Set.of(), 2, Ids.Color.RED));
        assertThat(List.of(
                        query("select ?", null, Set.of(), 0, 1),
                        query("select -?", null, Set.of(), 0, 1),
                        query("select ?", 1, Set.of(), 0, 1),
                        query("select ?", null, Set.of("active"), 0, 1),
                        query("select ?", null, Set.of(), 0, 1L),
                        query("select ?", null, Set.of(), 0, "1"),
                        query("select ?", null, Set.of(), 0, Ids.Color.RED),
                        query("select ?", null, Set.of(), 0, Ids.Color.BLUE),
                        query("select ?", null, Set.of(), 0, List.of(1), List.of(2, 3)),
                        query("select ?", null, Set.of(), 0, List.of(1, 2), List.of(3))))
                .doesNotHaveDuplicates();
    }

    @Test
    void a_query_that_cannot_be_serialized_is_refused() {
        var bindings = new Bindings();
        bindings.values = new Object[] {new Object()};
        var key = StableKeys.ofQuery(new QueryKey("select ?", bindings, null, null, Set.of()));

        assertThatThrownBy(() -> strict.ofMethods().encode(key)).isInstanceOf(UnsupportedKeyException.class);
        assertThat(strict.ofLocalValues().name(key).ambiguity()).contains("a parameter of a query");
    }

    @SuppressWarnings({"serial", "UnusedVariable"}) // Read by reflection, like the fields of Hibernate's class.
    private static final class Bindings implements QueryKey.ParameterBindingsMemento {
        Object[] values;
        int hashCode;
    }

    private Key query(String sql, Integer limit, Set<String> filters, int hash, Object... values) {
        var bindings = new Bindings();
        bindings.values = values;
        bindings.hashCode = hash;
        return name(StableKeys.ofQuery(new QueryKey(sql, bindings, null, limit, filters)));
    }

    private void assertKept(Class<?> entity, Object... ids) {
        for (var id : ids) {
            assertKept(DEFAULT, keys -> key(keys, entity, id));
            assertKept(SIMPLE, keys -> key(keys, entity, id));
            assertKept(
                    DEFAULT,
                    keys -> keys.createEntityKey(
                            id, SESSIONS.getMappingMetamodel().getEntityDescriptor(entity), SESSIONS, "north"));
        }
    }

    private void assertKept(CacheKeysFactory factory, Function<CacheKeysFactory, Object> maker) {
        var key = maker.apply(new StableKeys(factory));
        assertThat(name(key)).as("%s", key).isEqualTo(released.encode(maker.apply(factory)));
    }

    private void assertHash(Object key, int hash) {
        assertThat(key.hashCode()).as("%s", key).isEqualTo(hash);
        assertThat(strict.ofMethods().namesToEvict(key)).contains(name(key));
    }

    private void assertOne(Class<?> entity, Object id, Object same, Object other) {
        for (var keys : List.of(STABLE, new StableKeys(SIMPLE))) {
            assertOne(key(keys, entity, id), key(keys, entity, same), key(keys, entity, other));
        }
    }

    private void assertOne(Object key, Object same, Object other) {
        assertThat(key).isEqualTo(same).hasSameHashCodeAs(same).isNotEqualTo(other);
        assertThat(strict.ofMethods().namesToEvict(key)).contains(name(same)).doesNotContain(name(other));
        assertThat(strict.ofMethods().namesToEvict(same)).contains(name(key));
    }

    /** Also checks that local and shared values agree on the name. */
    private Key name(Object key) {
        var local = strict.ofLocalValues().name(key);
        assertThat(local.ambiguity()).isNull();
        assertThat(strict.ofMethods().encode(key)).isEqualTo(local.name());
        return local.name();
    }

    private static Object key(CacheKeysFactory keys, Class<?> entity, Object id) {
        return keys.createEntityKey(id, SESSIONS.getMappingMetamodel().getEntityDescriptor(entity), SESSIONS, null);
    }

    private static Object natural(CacheKeysFactory keys, Class<?> entity, Object... values) {
        try (var session = ((SessionFactory) SESSIONS).openSession()) {
            return keys.createNaturalIdKey(
                    values,
                    SESSIONS.getMappingMetamodel().getEntityDescriptor(entity),
                    session.unwrap(SharedSessionContractImplementor.class));
        }
    }

    private static int composite(int... hashes) {
        return 31 * Arrays.stream(hashes).reduce(17, (sum, hash) -> 37 * sum + hash);
    }

    private static Ids.Line line(String amount) {
        return new Ids.Line(new Ids.Code("tea"), LocalDate.EPOCH, new BigDecimal(amount));
    }

    private static Ids.Link link(long id) {
        var plain = new Ids.ByLong();
        plain.id = id;
        return new Ids.Link(new Ids.Hashed(), plain);
    }

    private static KeyCodec<Object> codec(String filter) {
        return new Codecs(Ids.class.getClassLoader(), SerialSettings.defaults().withFilter(filter)).keys(Object.class);
    }
}
