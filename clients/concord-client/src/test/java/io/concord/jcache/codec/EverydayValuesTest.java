package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.values.TaggedValueCodec;
import io.concord.cache.codec.values.ValueCodec;
import io.concord.core.model.Value;
import io.concord.jcache.api.UndecodableException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@SuppressWarnings("serial")
class EverydayValuesTest {
    private static final SerialSettings SETTINGS = SerialSettings.defaults().withFilter("io.concord.jcache.codec.*");
    private static final ValueCodec<Object> CODEC = codec(SETTINGS, 0);

    record Price(int cents) {}

    record Offer(Object content) {}

    record Stock(int count) implements Serializable {}

    record Doubling(int number) {
        Doubling {
            number *= 2;
        }
    }

    static final class None {
        static final None INSTANCE = new None();
    }

    static class Base {
        long id;
    }

    static final class Derived extends Base implements Serializable {}

    static final class Visit {
        transient List<String> events = new ArrayList<>();
    }

    static final class Person {
        final Set<Person> friends = new HashSet<>();
        final String name;

        @Nullable Price wage;

        Person(String name) {
            this.name = name;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Person person && name.equals(person.name) && Objects.equals(wage, person.wage);
        }

        @Override
        public int hashCode() {
            return Objects.hash(name, wage);
        }
    }

    static Stream<Object> values() {
        var price = new Price(7);
        return Stream.of(
                        price,
                        List.of(price, price),
                        new TreeMap<>(Map.of(1L, price)),
                        Map.of(price, Set.of(price)),
                        new Price[] {price},
                        Optional.of(price),
                        Optional.empty(),
                        OptionalInt.of(1),
                        OptionalLong.empty(),
                        OptionalDouble.of(1),
                        new Offer(1L),
                        new Offer(new BigDecimal("1.00")),
                        new Samples.Pair(price, new Offer(price)),
                        None.INSTANCE,
                        new Person("alice"),
                        IntStream.range(0, 5_000).mapToObj(Price::new).toList())
                .map(Offer::new);
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("values")
    void a_value_comes_back_equal_and_with_its_class(Offer offer) {
        var value = offer.content();

        assertThat(CODEC.decodeResult(CODEC.encode(value), value.getClass()))
                .isEqualTo(value)
                .hasSameClassAs(value);
    }

    @Test
    void objects_may_refer_to_each_other() {
        var alice = (Person) copy(befriended(new Person("alice")));

        var bob = alice.friends.iterator().next();
        assertThat(bob.friends.contains(alice)).isTrue();
        assertThat(bob.friends.iterator().next()).isSameAs(alice);
    }

    @Test
    void fields_of_a_base_class_that_is_not_serializable_are_kept() {
        var entity = new Derived();
        entity.id = 7;

        assertThat(((Derived) copy(entity)).id).isEqualTo(7);
    }

    @Test
    void a_transient_field_has_its_initial_value() {
        assertThat(((Visit) copy(new Visit())).events).isEmpty();
    }

    @Test
    void a_value_that_would_come_back_different_is_refused() {
        var visit = new Visit();
        visit.events.add("arrived");
        var alice = new Person("alice");
        alice.wage = new Price(1);
        Supplier<String> lambda = () -> "alice";

        assertThatThrownBy(() -> CODEC.encode(visit)).hasMessageContaining("transient field events");
        assertThatThrownBy(() -> CODEC.encode(new Doubling(1))).hasMessageContaining("changes the component number");
        assertThatThrownBy(() -> CODEC.encode(befriended(alice))).hasMessageContaining("refers back");
        assertThatThrownBy(() -> CODEC.encode(new Offer(lambda)))
                .hasMessageContaining("does not implement Serializable");
    }

    @Test
    void only_allowed_classes_are_written_and_read() {
        var strict = codec(SerialSettings.defaults(), 0);
        var value = new Offer(new Price(1));

        assertThatThrownBy(() -> strict.encode(value)).hasMessageContainingAll("$Offer;", "$Price", "serial-filter");
        assertThatThrownBy(() -> strict.decodeResult(CODEC.encode(value), Object.class))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("serial-filter");
    }

    @Test
    void a_result_whose_class_has_changed_is_a_miss() {
        assertThat(List.of(
                        renamed(new Price(1), "cents", "pence"),
                        renamed(List.of(new Stock(1)), "count", "total"),
                        renamed(new Price(1), "Price", "Prize"),
                        renamed(new Stock(1), "Stock", "Store"),
                        renamed(TimeUnit.DAYS, "DAYS", "AGES")))
                .allSatisfy(
                        old -> assertThat(CODEC.decodeResult(old, Object.class)).isNull());
    }

    @Test
    void a_plain_entry_may_change_only_as_java_serialization_allows() {
        assertThat(CODEC.decode(renamed(new Stock(1), "count", "total"))).isEqualTo(new Stock(0));
        assertThatThrownBy(() -> CODEC.decode(renamed(new Price(1), "cents", "pence")))
                .hasMessageContaining("fields have changed");
    }

    @Test
    void large_values_are_compressed_if_that_is_set_and_saves_space() {
        var compressing = codec(SETTINGS, 100);
        var text = "alice ".repeat(1_000);
        var noise = new byte[1_000];
        new Random(1).nextBytes(noise);

        assertThat(compressing.encode(text).toByteArray()).hasSizeLessThan(100);
        assertThat(CODEC.decode(compressing.encode(text))).isEqualTo(text);
        assertThat(CODEC.encode(text).toByteArray()).hasSize(6_001);
        assertThat(compressing.encode(noise)).isEqualTo(CODEC.encode(noise));
        assertThat(compressing.encode("a".repeat(98))).isEqualTo(CODEC.encode("a".repeat(98)));
    }

    @Test
    void a_compressed_value_that_is_damaged_or_too_large_is_undecodable() {
        var packed = codec(SETTINGS, 1).encode(new byte[1_000]);
        var cut = Value.of(Arrays.copyOf(packed.toByteArray(), 9), packed.contentType());
        var small = codec(new SerialSettings("", 64, 100, 100, 500, ""), 0);

        assertThatThrownBy(() -> CODEC.decode(cut)).isInstanceOf(UndecodableException.class);
        assertThatThrownBy(() -> small.decode(packed)).hasMessageContaining("limit of 500 bytes");
    }

    private static Person befriended(Person person) {
        var bob = new Person("bob");
        bob.friends.add(person);
        person.friends.add(bob);
        return person;
    }

    /** Returns the value as a version of the application with another name in it would have written it. */
    private static Value renamed(Object value, String name, String old) {
        var text = new String(CODEC.encode(value).toByteArray(), StandardCharsets.ISO_8859_1);
        return Value.of(text.replace(name, old).getBytes(StandardCharsets.ISO_8859_1), TaggedValueCodec.CONTENT_TYPE);
    }

    private static Object copy(Object value) {
        return CODEC.decode(CODEC.encode(value));
    }

    private static ValueCodec<Object> codec(SerialSettings settings, long compressFromBytes) {
        return new Codecs(EverydayValuesTest.class.getClassLoader(), settings, compressFromBytes).values(Object.class);
    }
}
