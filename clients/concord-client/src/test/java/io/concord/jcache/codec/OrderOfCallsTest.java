package io.concord.jcache.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.MethodClasses;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.codec.values.ValueCodec;
import io.concord.core.model.Value;
import io.concord.jcache.api.UndecodableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import javax.cache.CacheException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;

/** Whatever an instance accepts after its earlier calls, a new instance with the same types and settings reads. */
class OrderOfCallsTest {
    interface Payment extends Serializable {
        int cents();
    }

    interface Place extends Serializable {
        String city();
    }

    enum Brand {
        GOLD
    }

    record Country(String code) {}

    record Street(String city, Country country) implements Place {}

    record Card(int cents, Brand brand, Place place) implements Payment {}

    record Receipt(List<Payment> payments) {}

    /** It implements a type of a library, so only the filter allows it. */
    record Role(String getAuthority, Place place) implements GrantedAuthority {}

    record Wallet(Object content) implements Serializable {}

    private static final Street STREET = new Street("Oslo", new Country("NO"));
    private static final Card CARD = new Card(1, Brand.GOLD, STREET);
    private static final UserDetails ALICE =
            User.withUsername("alice").password("secret").roles("USER").build();
    private static final List<Object> VALUES = List.of(
            CARD,
            STREET,
            STREET.country(),
            Brand.GOLD,
            new Card(2, Brand.GOLD, new Street("Rome", new Country("IT"))),
            new Receipt(List.of(CARD)),
            new Role("admin", STREET),
            ALICE,
            UsernamePasswordAuthenticationToken.authenticated(ALICE, "secret", ALICE.getAuthorities()));

    private static final List<Type> TYPES = List.of(
            Payment.class, Place.class, Receipt.class, GrantedAuthority.class, UserDetails.class, Authentication.class);
    private static final List<String> FILTERS =
            List.of("", Role.class.getName(), Card.class.getName(), Wallet.class.getName());

    private record Application(List<Type> ofMethods, Class<?> ofCache, String filter, boolean hasPreset) {
        /** Returns two caches of a new instance. */
        // Justification: a value of another type than its cache's is never encoded.
        @SuppressWarnings("unchecked")
        List<ValueCodec<Object>> start() {
            var classes = new MethodClasses();
            classes.declare(() -> ofMethods);
            var codecs = new Codecs(
                            getClass().getClassLoader(),
                            SerialSettings.defaults().withFilter(filter))
                    .allowing(classes, () -> hasPreset);
            return List.of(codecs.values(Object.class), codecs.values((Class<Object>) ofCache));
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, 3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_new_instance_reads_each_accepted_put(int seed) {
        var random = new Random(seed);
        int accepted = 0;
        for (int program = 0; program < 40; program++) {
            var application = new Application(
                    TYPES.stream().filter(type -> random.nextInt(3) == 0).toList(),
                    any(random, List.of(Object.class, Payment.class, Place.class, Wallet.class)),
                    any(random, FILTERS),
                    random.nextInt(5) > 0);
            var writer = application.start();
            for (int step = 0; step < 15; step++) {
                var value = value(random, 0);
                int cache = application.ofCache().isInstance(value) ? random.nextInt(2) : 0;
                var stored = put(writer.get(cache), value);
                if (stored.isPresent()) {
                    accepted++;
                    assertThat(application.start().get(cache).decode(stored.get()))
                            .as("%s", application)
                            .isEqualTo(value);
                }
            }
        }
        assertThat(accepted).isGreaterThan(100);
    }

    private static Object value(Random random, int depth) {
        return switch (depth < 2 ? random.nextInt(6) : 2) {
            case 0 -> new ArrayList<>(List.of(value(random, depth + 1), value(random, depth + 1)));
            case 1 -> new Wallet(value(random, depth + 1));
            default -> any(random, VALUES);
        };
    }

    private static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static Optional<Value> put(ValueCodec<Object> cache, Object value) {
        try {
            return Optional.of(cache.encode(value));
        } catch (CacheException e) {
            // A value that cannot be read back would be refused for another reason.
            assertThat(e).hasMessageContaining("serial-filter=").hasMessageNotContaining("read again");
            return Optional.empty();
        }
    }

    /** Earlier clients read with the JDK's stream, too. */
    @Test
    void a_put_that_depends_on_an_earlier_value_stays_accepted_and_stays_java_serialization()
            throws IOException, ClassNotFoundException {
        var cache = new Application(List.of(Payment.class), Object.class, "", true)
                .start()
                .get(0);
        assertThat(put(cache, Brand.GOLD)).isEmpty();
        cache.encode(CARD);

        var bytes = cache.encode(new ArrayList<>(List.of(Brand.GOLD))).toByteArray();

        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes, 1, bytes.length - 1))) {
            assertThat(in.readObject()).isEqualTo(List.of(Brand.GOLD));
        }
    }

    /** Release 10 has written these bytes. */
    @Test
    void an_enum_that_names_a_subtype_keeps_its_released_form() {
        var released = HexFormat.of()
                .parseHex("76aced01057e72002e696f2e636f6e636f72642e6a63616368652e636f6465632e4f726465724f66"
                        + "43616c6c7354657374244272616e640000000000000000120000773073002d696f2e636f6e636f72"
                        + "642e6a63616368652e636f6465632e4f726465724f6643616c6c735465737424436172647872000e"
                        + "6a6176612e6c616e672e456e756d00000000000000001200007870740004474f4c44");
        var application = new Application(List.of(Payment.class), Object.class, "", true);
        var writer = application.start().get(0);
        writer.encode(CARD);

        var stored = writer.encode(Brand.GOLD);

        assertThat(stored.toByteArray()).isEqualTo(released);
        assertThat(application.start().get(0).decode(stored)).isEqualTo(Brand.GOLD);
    }

    @Test
    void a_named_subtype_opens_nothing_for_a_reader_that_does_not_allow_it() {
        var cache = new Application(List.of(Payment.class), Object.class, "", true)
                .start()
                .get(0);
        cache.encode(CARD);
        var reader = new Application(List.of(Place.class), Object.class, "", true)
                .start()
                .get(0);

        assertThatExceptionOfType(UndecodableException.class).isThrownBy(() -> reader.decode(cache.encode(Brand.GOLD)));
    }
}
