package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.keys.KeyCodec;
import io.concord.cache.codec.keys.LongKeys;
import io.concord.core.model.Key;
import io.concord.core.model.Value;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import io.concord.jcache.codec.Samples.Color;
import io.concord.jcache.codec.Samples.Identifier;
import io.concord.jcache.codec.Samples.Order;
import io.concord.jcache.codec.Samples.Pair;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;
import org.jsr107.ri.annotations.DefaultGeneratedCacheKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyCodecTest {
    private static final SerialSettings SETTINGS = SerialSettings.defaults().withFilter("io.concord.jcache.codec.*");
    private static final KeyCodec<Object> CODEC = codec(Object.class);

    @ParameterizedTest
    @MethodSource("keys")
    void a_decoded_key_equals_the_original(String name, Object key) {
        assertThat(CODEC.decode(CODEC.encode(key))).as(name).isEqualTo(key).hasSameHashCodeAs(key);
    }

    static Stream<Arguments> keys() {
        return Samples.keys().entrySet().stream().map(sample -> Arguments.of(sample.getKey(), sample.getValue()));
    }

    @Test
    void a_generated_key_of_the_annotations_does_not_depend_on_the_hash_code_of_an_enum_constant() {
        var key = new DefaultGeneratedCacheKey(new Object[] {TimeUnit.DAYS, new int[] {1}, "de"});

        assertThat(CODEC.encode(key).text()).isEqualTo("g:(e:java.util.concurrent.TimeUnit:DAYS,y:int(i:1),s:de)");
        assertThat(CODEC.decode(CODEC.encode(key))).isEqualTo(key);
    }

    @Test
    void a_generated_key_of_the_annotations_takes_collections_and_otherwise_keeps_its_released_form() {
        var plain = new DefaultGeneratedCacheKey(new Object[] {7L, "de"});
        var listing = new DefaultGeneratedCacheKey(new Object[] {List.of(7L), "de"});

        assertThat(CODEC.encode(plain).text()).startsWith("j:");
        assertThat(CODEC.encode(listing).text()).isEqualTo("g:(a:(l:7),s:de)");
        assertThat(CODEC.decode(CODEC.encode(plain))).isEqualTo(plain);
        assertThat(CODEC.decode(CODEC.encode(listing))).isEqualTo(listing);
    }

    @Test
    void keys_of_different_types_differ() {
        var keys = Stream.of(
                        1L,
                        1,
                        (short) 1,
                        (byte) 1,
                        "1",
                        '1',
                        1.0,
                        1.0f,
                        BigInteger.ONE,
                        BigDecimal.ONE,
                        true,
                        new BigDecimal("1.0"),
                        "l:1",
                        List.of(1),
                        Set.of(1),
                        Map.of(1, 1),
                        new Pair(1, null))
                .map(CODEC::encode);

        assertThat(keys).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"alice, s:alice", "'a(b),~:', 's:a(b),~:'", "'', s:"})
    void a_string_key_is_stored_as_readable_text(String key, String text) {
        assertThat(CODEC.encode(key).text()).isEqualTo(text);
    }

    @Test
    void a_composed_key_is_stored_as_readable_text() {
        var key = new Order("a,b", 7, List.of("x"), new LinkedHashSet<>(List.of(10, 9)));

        assertThat(CODEC.encode(key).text())
                .isEqualTo("r:io.concord.jcache.codec.Samples$Order(s:a~,b,l:7,a:(s:x),k:(i:10,i:9))");
        assertThat(CODEC.encode(Color.GREEN).text()).isEqualTo("e:io.concord.jcache.codec.Samples$Color:GREEN");
    }

    /** Pairs that are equal, but that plain serialization writes differently. */
    @ParameterizedTest
    @MethodSource("equalPairs")
    void equal_keys_have_equal_text(Object one, Object other) {
        assertThat(one).isEqualTo(other);

        assertThat(CODEC.encode(one)).isEqualTo(CODEC.encode(other));
    }

    @SuppressWarnings("JdkObsolete") // Applications use these types.
    static Stream<Arguments> equalPairs() {
        var s = "alice";
        var date = LocalDate.of(2026, 1, 1);
        var inner = new Identifier("x", null);
        var otherNan = Double.longBitsToDouble(0x7ff8_0000_0000_0001L);
        var ignoringCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        ignoringCase.addAll(List.of("a", "B"));
        return Stream.of(
                Arguments.of(ignoringCase, Set.of("a", "B")),
                Arguments.of(new Identifier("a", ignoringCase), new Identifier("a", Set.of("a", "B"))),
                Arguments.of(new Identifier("a", new BitSet(1_000)), new Identifier("a", new BitSet())),
                Arguments.of(ByteBuffer.allocateDirect(9).limit(1), ByteBuffer.wrap(new byte[1])),
                Arguments.of(Map.entry("a", 1), new SimpleEntry<>("a", 1)),
                Arguments.of(new Pair(s, s), new Pair(s, copy(s))),
                Arguments.of(new Identifier(s, s), new Identifier(s, copy(s))),
                Arguments.of(new Identifier(s, date), new Identifier(copy(s), LocalDate.of(2026, 1, 1))),
                Arguments.of(
                        new Identifier("a", new Pair(date, date)),
                        new Identifier("a", new Pair(date, LocalDate.of(2026, 1, 1)))),
                Arguments.of(
                        new Identifier("a", new Pair(inner, inner)),
                        new Identifier("a", new Pair(inner, new Identifier(copy("x"), null)))),
                Arguments.of(
                        new Identifier("a", new Pair(1000, 1000)),
                        new Identifier("a", new Pair(Integer.valueOf("1000"), Integer.valueOf("1000")))),
                Arguments.of(new Identifier("a", otherNan), new Identifier("a", Double.NaN)),
                Arguments.of(new Identifier("a", Locale.ROOT), new Identifier("a", new Locale.Builder().build())),
                Arguments.of(otherNan, Double.NaN),
                Arguments.of(Samples.url("HTTP://me:secret@LocalHost:80/a"), Samples.url("http://localhost/a")),
                Arguments.of(new Pair(otherNan, null), new Pair(Double.NaN, null)),
                Arguments.of(Set.of("Aa", "BB", "C"), new HashSet<>(List.of("C", "BB", "Aa"))),
                Arguments.of(new LinkedHashSet<>(List.of("Aa", "BB")), new LinkedHashSet<>(List.of("BB", "Aa"))),
                Arguments.of(wide(Set.of(1, 17, 33)), Set.of(1, 17, 33)),
                Arguments.of(new ArrayList<>(List.of(1, 2)), new LinkedList<>(List.of(1, 2))),
                Arguments.of(Arrays.asList(1, null), new LinkedList<>(Arrays.asList(1, null))),
                Arguments.of(Map.of("Aa", 1, "BB", 2), new HashMap<>(Map.of("BB", 2, "Aa", 1))),
                Arguments.of(new Pair(Set.of(1, 2), null), new Pair(new LinkedHashSet<>(List.of(2, 1)), null)),
                Arguments.of(Collections.nCopies(2, 1), List.of(1, 1)),
                Arguments.of(new TreeSet<>(Set.of(1, 2)).descendingSet(), Set.of(1, 2)),
                Arguments.of(new TreeMap<>(Map.of(1, 2)).descendingMap(), Map.of(1, 2)),
                Arguments.of(new TreeSet<>(Set.of(1, 2)), Collections.unmodifiableSet(new HashSet<>(List.of(2, 1)))),
                Arguments.of(
                        new Identifier("a", new HashSet<>(List.of("Aa", "BB"))),
                        new Identifier("a", new LinkedHashSet<>(List.of("BB", "Aa")))),
                Arguments.of(
                        new Identifier("a", Map.of("x", List.of(1), "y", Set.of())),
                        new Identifier(
                                "a", new TreeMap<>(Map.of("y", new HashSet<>(), "x", new LinkedList<>(List.of(1)))))),
                Arguments.of(URI.create("HTTP://me@Shop.example/a%2fb"), URI.create("http://me@shop.example/a%2Fb")),
                Arguments.of(
                        new Identifier("a", URI.create("HTTP://shop.example")),
                        new Identifier("a", URI.create("http://Shop.example"))));
    }

    @ParameterizedTest
    @MethodSource("refused")
    void a_key_without_a_canonical_form_is_refused_with_advice(Object key, String message) {
        assertThatExceptionOfType(UnsupportedKeyException.class)
                .isThrownBy(() -> CODEC.encode(key))
                .withMessageContaining(message);
    }

    static Stream<Arguments> refused() {
        var self = new ArrayList<Object>();
        self.add(self);
        var mutated = new HashSet<Object>(Set.of(new ArrayList<>(), new ArrayList<>(List.of(1))));
        mutated.stream().filter(e -> ((List<?>) e).isEmpty()).forEach(e -> add(e, 1));
        var loop = new Looped();
        loop.self = new Object[] {loop};
        return Stream.of(
                Arguments.of(new byte[] {1}, "use a List, or a String"),
                Arguments.of(new Pair(new int[] {1}, null), "arrays with the same elements are not equal"),
                Arguments.of(new Object(), "has no equals"),
                Arguments.of(new Anonymous("x"), "its equals must compare what is written"),
                Arguments.of(new Identifier("a", new ArrayDeque<>()), "make the key a record"),
                Arguments.of(new Identifier("a", Pattern.compile("a")), "equal ones may have different bytes"),
                Arguments.of(self, "levels deep"),
                Arguments.of(mutated, "the same element twice"),
                Arguments.of(loop, "contains itself"),
                Arguments.of("x".repeat(524_287), "has 524289 bytes as text; the limit is 524288"),
                Arguments.of(BigInteger.TEN.pow(200_000), " the limit of a key "),
                Arguments.of(Collections.nCopies(1_000_000, 1), "more than a key can hold"));
    }

    @Test
    void a_key_within_the_limit_is_its_own_name() {
        assertThat(CODEC.decode(CODEC.encode("x".repeat(1022)))).isEqualTo("x".repeat(1022));
    }

    @ParameterizedTest
    @MethodSource("longKeys")
    void a_key_over_the_limit_has_a_digest_as_name_and_is_stored_with_its_value(Object key) {
        var value = Value.of(new byte[] {1, 2}, "text/plain");
        var name = CODEC.encode(key);

        var stored = CODEC.beside(name, key, value);

        assertThat(name.text()).contains("#:").hasSizeLessThanOrEqualTo(1024);
        assertThat(CODEC.decode(name, stored)).isEqualTo(key);
        assertThat(LongKeys.valueOf(name, stored)).isEqualTo(value);
    }

    static Stream<Object> longKeys() {
        return Stream.of(
                "x".repeat(1023),
                "\u00e4".repeat(600),
                List.of("shop", "x".repeat(2_000), 7),
                List.of("a~(,", "(,~".repeat(1_000)),
                List.of(List.of("a", "x".repeat(1_100)), 1),
                BigInteger.TEN.pow(20_000),
                LongStream.range(0, 20_000).boxed().toList(),
                Collections.nCopies(1_000, 1));
    }

    /** Otherwise each level would be written twice as often as the one above it. */
    @Test
    void a_deeply_nested_object_is_written_only_once() {
        Object mutable = "end";
        Object immutable = "end";
        for (int i = 0; i < 30; i++) {
            mutable = new HashSet<>(List.of(mutable));
            immutable = Set.of(immutable);
        }

        assertThat(CODEC.encode(new Identifier("a", mutable))).isEqualTo(CODEC.encode(new Identifier("a", immutable)));
    }

    @Test
    void different_long_keys_have_different_entries() {
        var one = "select * from shop where " + "x".repeat(2_000) + "1";
        var other = "select * from shop where " + "x".repeat(2_000) + "2";

        assertThat(CODEC.encode(one)).isNotEqualTo(CODEC.encode(other));
        assertThatExceptionOfType(UndecodableException.class)
                .isThrownBy(() -> LongKeys.valueOf(
                        CODEC.encode(one), CODEC.beside(CODEC.encode(other), other, Value.of(new byte[0], "a/b"))))
                .withMessageContaining("does not hold the long key");
    }

    /** Caches that share a namespace are cleared by the prefix of their keys. */
    @Test
    void a_long_list_has_the_same_prefix_as_a_short_one() {
        var key = List.of("shop", "x".repeat(2_000));

        assertThat(CODEC.encode(key).text()).startsWith(CODEC.beginning(List.of("shop")));
        assertThat(LongKeys.isDigest(CODEC.encode(List.of("a", ",#:" + "x".repeat(43)))))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alice",
                "s",
                "?:x",
                "i:01",
                "i:+1",
                "i:99999999999",
                "d:1.0",
                "z:yes",
                "w:AGE",
                "w:!",
                "u:1-1-1-1-1",
                "T:2026-01-01T00:00:00.000Z",
                "0:",
                "I:0a0000",
                "I:localhost",
                "Q:+1",
                "1:0100",
                "2:0",
                "3:80",
                "3:65536?a",
                "3:80 localhost",
                "S:(i:1)",
                "a:(i:1",
                "a:(i:1,)",
                "a:(i:1)x",
                "a:x()",
                "k:(i:2,i:1)",
                "k:(i:1,i:1)",
                "p:(i:1)",
                "o:(i:1,i:2)",
                "a:(s:~a)",
                "a:(s:a~",
                "r:java.lang.String(s:a)",
                "r:no.such.Type()",
                "r:io.concord.jcache.codec.Samples$Pair(s:a)",
                "e:java.lang.Thread$State:NEW",
                "e:io.concord.jcache.codec.Samples$Color:BLUE",
                "e:x",
                "j:rO0ABXVyAAJbSXdbgANx_____w",
                "a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:(a:())))))))))))))))))))"
            })
    void a_text_that_no_cache_wrote_is_undecodable(String text) {
        assertThatExceptionOfType(UndecodableException.class).isThrownBy(() -> CODEC.decode(new Key(text)));
    }

    @Test
    void a_key_of_another_type_than_declared_is_undecodable() {
        assertThatExceptionOfType(UndecodableException.class)
                .isThrownBy(() -> codec(String.class).decode(CODEC.encode(1L)))
                .withMessageContaining("declares keys of the type java.lang.String");
    }

    @Test
    void a_cache_that_declares_an_array_as_key_is_refused() {
        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() -> codec(byte[].class))
                .withMessageContaining("byte[]");
    }

    @Test
    void a_declared_record_needs_no_configuration() {
        var codec = new Codecs(loader(), SerialSettings.defaults()).keys(Order.class);
        var key = new Order("alice", 1, List.of(), Set.of());

        assertThat(codec.decode(codec.encode(key))).isEqualTo(key);
    }

    @Test
    void an_undeclared_class_is_refused_when_a_key_is_written() {
        var codec = new Codecs(loader(), SerialSettings.defaults()).keys(Object.class);

        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() -> codec.encode(new Pair(1, 2)))
                .isNotInstanceOf(UnsupportedKeyException.class)
                .withMessageContaining("set concord.client.serial-filter=io.concord.jcache.codec.Samples$Pair");
        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() -> codec.encode(new Identifier("a", null)))
                .withMessageContaining("Samples$Identifier");
    }

    @Test
    void the_message_names_all_undeclared_classes_of_a_key() {
        var codec = new Codecs(loader(), SerialSettings.defaults()).keys(Object.class);
        var key = List.of(new Order("alice", 1, List.of(), Set.of()), Optional.of(new Pair(Color.RED, null)));

        assertThatExceptionOfType(CacheException.class)
                .isThrownBy(() -> codec.encode(key))
                .withMessageContaining("concord.client.serial-filter=io.concord.jcache.codec.Samples$Color;"
                        + "io.concord.jcache.codec.Samples$Order;io.concord.jcache.codec.Samples$Pair");
    }

    @Test
    void a_key_that_no_setting_would_allow_does_not_ask_for_one() {
        var codec = new Codecs(loader(), SerialSettings.defaults()).keys(Object.class);

        assertThatExceptionOfType(UnsupportedKeyException.class)
                .isThrownBy(() -> codec.encode(new Pair(1, new Object())))
                .withMessageContaining("has no equals")
                .withMessageNotContaining("serial-filter");
    }

    /** Has no equals method, so that instances are compared by identity. */
    private static final class Anonymous implements Serializable {
        private static final long serialVersionUID = 1;

        @SuppressWarnings("unused")
        private final String name;

        Anonymous(String name) {
            this.name = name;
        }
    }

    private static final class Looped implements Serializable {
        private static final long serialVersionUID = 1;

        @SuppressWarnings({"unused", "serial"})
        private @Nullable Object @Nullable [] self;
    }

    @SuppressWarnings("unchecked")
    private static void add(Object list, Object element) {
        ((List<Object>) list).add(element);
    }

    @SuppressWarnings("StringCopy")
    private static String copy(String text) {
        return new String(text.toCharArray());
    }

    private static Set<Integer> wide(Set<Integer> set) {
        var wide = new HashSet<Integer>(10_000);
        wide.addAll(set);
        return wide;
    }

    private static <K> KeyCodec<K> codec(Class<K> type) {
        return new Codecs(loader(), SETTINGS).keys(type);
    }

    private static ClassLoader loader() {
        return KeyCodecTest.class.getClassLoader();
    }
}
